/** Whole numbers on the command line. */
import { InvalidArgumentError } from 'commander';

/** Returns a parser of whole numbers from `least` on, up to `most`. */
export function parseCount(least: number, most?: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && Number.isSafeInteger(value) && value >= least && value <= (most ?? value))
      return value;
    const bounds = most === undefined ? `of ${least} or more` : `from ${least} to ${most}`;
    throw new InvalidArgumentError(`expected a whole number ${bounds}, got ${JSON.stringify(text)}.`);
  };
}
