/** Spans of time that several processes can compare. */

/** In {@link machineMs}. */
export interface Span {
  readonly began: number;
  readonly ended: number;
}

/** Returns milliseconds of the monotonic clock, which all processes of a machine share. */
export function machineMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

/** Returns the share of `whole` that lies in `parts`, which do not overlap. */
export function shareIn(whole: Span, parts: readonly Span[]): number {
  const within = ({ began, ended }: Span): number =>
    Math.max(0, Math.min(ended, whole.ended) - Math.max(began, whole.began));
  return parts.reduce((sum, part) => sum + within(part), 0) / (whole.ended - whole.began);
}
