/** The processes that measure stores, and their folders: `loaded/STORE`, and `GROUP/STORE` where a group writes. */
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Subject, startSubject } from '../workload/subject.ts';
import { CLORTHO, type Peer } from './peers.ts';
import type { RunSetup, Sample } from './run/sample.ts';
import type { Group } from './workloads.ts';

/** What is run. */
export interface Plan {
  readonly entries: number;
  readonly seed: number;
  readonly seconds: number;
  /** Workloads or groups; all by default. */
  readonly only: readonly string[] | undefined;
  /** Where Clortho's processor profiles go, if they are wanted. */
  readonly profile: string | undefined;
}

/** Loading, or all overwrites, of a million entries take a minute or two; who takes longer hangs, and leaves. */
const ANSWER_MS_MOST = 300_000;
const LOADED = 'loaded';

/** Tells whether a store can do the workloads of a group. */
export function takesPart({ persistent, hasPast = false, cloud }: Peer, group: Group): boolean {
  return (
    (persistent || !group.needsDisk) &&
    (hasPast || !group.needsPast) &&
    (cloud !== undefined || !group.needsCloud)
  );
}

/** See the module. */
export class Processes {
  readonly #plan: Plan;
  readonly #folder: string;

  /** Nothing is made in `folder` yet. */
  constructor(plan: Plan, folder: string) {
    this.#plan = plan;
    this.#folder = folder;
  }

  /** Makes the store that groups read or copy. */
  async load(peer: Peer): Promise<void> {
    const subject = await this.#start(peer, LOADED, {
      name: LOADED,
      module: './run/load-process.js',
      durable: false,
    });
    await subject.round();
    await subject.end();
  }

  /** Starts the process of a group. Its rounds answer `undefined` for a workload that the store does not have. */
  start(peer: Peer, group: Group): Promise<Subject<Sample | undefined>> {
    const { name, loaded } = group;
    if (loaded === 'copy')
      cpSync(this.#folderOf(peer, LOADED), this.#folderOf(peer, name), { recursive: true });
    return this.#start(peer, loaded === 'shared' ? LOADED : name, group);
  }

  /** Removes what the processes of a group have written. */
  clear({ name }: Group): void {
    rmSync(join(this.#folder, name), { recursive: true, force: true });
  }

  #folderOf({ name }: Peer, place: string): string {
    return join(this.#folder, place, name.replaceAll(/[^\w-]/g, '_'));
  }

  #start(
    peer: Peer,
    place: string,
    { name: group, module, durable }: Pick<Group, 'module' | 'durable'> & { readonly name: string },
  ): Promise<Subject<Sample | undefined>> {
    const { entries, seed, seconds, profile } = this.#plan;
    const folder = this.#folderOf(peer, place);
    mkdirSync(folder, { recursive: true });
    const setup: RunSetup = { peer: peer.name, group, folder, durable, entries, seed, seconds };
    const isProfiled = profile !== undefined && peer.name === CLORTHO;
    const execArgv = isProfiled ? ['--cpu-prof', `--cpu-prof-dir=${join(profile, group)}`] : [];
    return startSubject(module, import.meta.url, setup, { execArgv, answerMsMost: ANSWER_MS_MOST });
  }
}
