/** Medians, percentiles and ratios. */

/** Returns the value below which the fraction of the numbers lies; 0 of none. */
export function percentile(numbers: readonly number[], fraction: number): number {
  const sorted = numbers.toSorted((left, right) => left - right);
  return sorted[Math.min(sorted.length - 1, Math.floor(fraction * sorted.length))] ?? 0;
}

/** Returns the middle one of the numbers; 0 of none. */
export function median(numbers: readonly number[]): number {
  return percentile(numbers, 0.5);
}

/** Returns the geometric mean of two ratios or more, so that twice and half cancel out, and about its standard error. */
export function meanRatio(ratios: readonly number[]): { readonly mean: number; readonly error: number } {
  const logs = ratios.map((ratio) => Math.log(ratio));
  const middle = logs.reduce((sum, log) => sum + log, 0) / logs.length;
  const variance = logs.reduce((sum, log) => sum + (log - middle) ** 2, 0) / (logs.length - 1);
  const mean = Math.exp(middle);
  return { mean, error: mean * Math.sqrt(variance / logs.length) };
}
