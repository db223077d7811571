/** Reading a command line: `--help` prints the usage, and a mistake is told in one line, with the exit code 2. */
import { type ParseArgsConfig, parseArgs } from 'node:util';
import { isError } from '@clortho/base';

/** Returns the options that were given, or ends the process. */
export function givenOptions<const T extends ParseArgsConfig>(
  usage: string,
  config: T,
): ReturnType<typeof parseArgs<T>>['values'] {
  if (process.argv.slice(2).some((word) => word === '--help' || word === '-h')) {
    process.stdout.write(`${usage}\n`);
    process.exit(0);
  }
  return orRefuse(() => parseArgs(config).values);
}

/** Returns what `read` makes of an option; what it throws is a mistake in the command line. */
export function orRefuse<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    return refuse(isError(error) ? error.message : String(error));
  }
}

/** Ends the process for a mistake in the command line. */
export function refuse(problem: string): never {
  process.stderr.write(`${problem} (see --help)\n`);
  return process.exit(2);
}

/** Returns the number that an option was given, or refuses it. */
export function positive(name: string, text: string): number {
  const value = Number(text);
  if (Number.isFinite(value) && value > 0) return value;
  return refuse(`--${name} is a number above zero: ${text}`);
}
