/** `clortho gc`: objects that nothing references deleted. */
import { systemClock } from '@clortho/base';
import { Command, Option } from 'commander';
import { parseCount } from '../input/count.ts';
import { formatBytes, formatCount } from '../output/format.ts';
import { withStore } from '../store/with-store.ts';
import type { CommandContext, GlobalOptions } from './command-context.ts';
import { interruptible } from './interruptible.ts';

interface GcOptions extends GlobalOptions {
  readonly passes: number;
  readonly wait: number;
}

/** Returns the command. */
export function gcCommand(context: CommandContext): Command {
  return new Command('gc')
    .description(
      'Delete objects that nothing references. Each pass gives writers under way until the next to commit.',
    )
    .addOption(
      new Option('--passes <count>', 'so many passes, one after the other')
        .argParser(parseCount(1))
        .default(2),
    )
    .addOption(
      new Option(
        '--wait <seconds>',
        'how long, between two passes: merges that take longer begin again. 0 does not wait for dead processes either',
      )
        .argParser(parseCount(0))
        .default(10),
    )
    .action((_, self: Command) => interruptible((signal) => collect(context, self, signal)));
}

/** After so long a process that gives no sign of life is known to be dead. */
const LEASE_SECONDS = 61;

async function collect(context: CommandContext, command: Command, signal: AbortSignal): Promise<void> {
  const { terminal } = context;
  const options = command.optsWithGlobals<GcOptions>();
  const total = { objectsDeleted: 0, bytesDeleted: 0, objectsWaiting: 0 };
  const rest = async (seconds: number, why: string): Promise<void> => {
    terminal.error(`waiting ${seconds} s: ${why}`);
    await systemClock.sleep(seconds * 1000, signal);
  };
  await withStore(context, options, async (store) => {
    const pass = async (): Promise<number> => {
      const { objectsDeleted, bytesDeleted, objectsWaiting, sessions } = await store.gc({ signal });
      total.objectsDeleted += objectsDeleted;
      total.bytesDeleted += bytesDeleted;
      total.objectsWaiting = objectsWaiting;
      return sessions;
    };
    let sessions = await pass();
    for (let passes = 1; passes < options.passes; passes += 1) {
      if (options.wait > 0) await rest(options.wait, 'other processes may have something under way');
      sessions = await pass();
    }
    if (sessions === 0 || options.wait === 0) return;
    await rest(LEASE_SECONDS, `${sessions} processes hold snapshots, and may have died`);
    await pass();
  });
  const deleted = `${formatCount(total.objectsDeleted)} objects deleted, ${formatBytes(total.bytesDeleted)} freed`;
  const text = `${deleted}, ${formatCount(total.objectsWaiting)} wait for a later pass`;
  terminal.line(options.json === true ? JSON.stringify(total) : text);
}
