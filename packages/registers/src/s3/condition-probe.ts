/**
 * Whether a service refuses a write whose condition does not hold. Some take it without a word: every swap would win, and undo those of others.
 *
 *     PUT the probe, If-None-Match: *             refused, at the second try where the first has made it
 *     PUT the probe, If-Match: an ETag of zeros   refused
 *
 * The probe is an empty object beside the registers. Nothing reads it.
 *
 * Invariants:
 * - Only success is remembered: whatever went wrong, the next caller asks again.
 * - It goes on when its callers give up, within the budget of its requests: each of them may have time for one request only.
 */
import { ClorthoError } from '@clortho/base';

/** The key of the probe, after the prefix. */
export const PROBE_KEY = '.clortho-probe';

/** Of a PUT. */
export type Condition = { readonly IfNoneMatch: '*' } | { readonly IfMatch: string };

/** Writes the probe, and tells whether that was refused for its condition. */
export type ProbePut = (condition: Condition) => Promise<boolean>;

/** Returns the condition that an object has an ETag, given as the service has sent it. */
export function ifMatch(etag: string, isUnquoted: boolean): Condition {
  // A proxy that compresses calls it weak, and a weak one matches nothing.
  const strong = etag.replace(/^W\//, '');
  return { IfMatch: isUnquoted ? strong.replaceAll('"', '') : strong };
}

const NO_ETAG = `"${'0'.repeat(32)}"`;

/** See the module. */
export class ConditionProbe {
  readonly #store: string;
  readonly #isRefused: ProbePut;
  /** By the form of ETags: a service may pass over a header that it takes for malformed. */
  readonly #checks = new Map<boolean, Promise<void>>();

  /** Nothing is sent yet. */
  constructor(store: string, isRefused: ProbePut) {
    this.#store = store;
    this.#isRefused = isRefused;
  }

  /**
   * Returns normally once the service was seen to heed both conditions, with ETags in this form.
   *
   * @throws {ClorthoError} `CLORTHO_UNSUPPORTED` if it does not; what writing the probe throws.
   */
  check(isUnquoted: boolean): Promise<void> {
    const check = this.#checks.get(isUnquoted) ?? this.#check(isUnquoted);
    this.#checks.set(isUnquoted, check);
    return check;
  }

  async #check(isUnquoted: boolean): Promise<void> {
    try {
      await this.#expectRefusal('If-None-Match', { IfNoneMatch: '*' });
      await this.#expectRefusal('If-Match', ifMatch(NO_ETAG, isUnquoted));
    } catch (error) {
      this.#checks.delete(isUnquoted);
      throw error;
    }
  }

  async #expectRefusal(header: string, condition: Condition): Promise<void> {
    if ((await this.#isRefused(condition)) || (await this.#isRefused(condition))) return;
    const problem = `the service ignores ${header}, so writes would be lost; keep the registers in DynamoDB`;
    throw new ClorthoError('CLORTHO_UNSUPPORTED', `${problem}: store=${this.#store}`);
  }
}
