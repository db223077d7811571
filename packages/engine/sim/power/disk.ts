/**
 * A real file system in a file, whose power can be cut: the kernel drops all that it has not written yet. Needs root on Linux.
 *
 * Source: `shutdown` in xfs_io(8), which ext4 and recent btrfs understand as well.
 *
 * Invariants:
 * - No file system is shut down but the one that was mounted here.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const IMAGE_BYTES = 2 ** 31;

/** What survives beside that which was flushed: `journal` is the names and sizes of files, without their bytes. */
export type Survivor = 'nothing' | 'journal';

/** See the module. */
export class Disk {
  /** Where it is mounted. */
  readonly directory: string;
  readonly #folder = mkdtempSync(join(tmpdir(), 'clortho-power-'));
  readonly #image = join(this.#folder, 'image');
  #isMounted = false;

  /** Runs `use` with a new, empty disk, and removes that. Throws what the programs say that make and mount it. */
  static async with<T>(fileSystem: string, use: (disk: Disk) => Promise<T> | T): Promise<T> {
    const disk = new Disk();
    try {
      writeFileSync(disk.#image, '');
      truncateSync(disk.#image, IMAGE_BYTES);
      run(`mkfs.${fileSystem}`, '-q', disk.#image);
      disk.restart();
      return await use(disk);
    } finally {
      disk.#unmount();
      rmSync(disk.#folder, { recursive: true });
    }
  }

  private constructor() {
    this.directory = join(this.#folder, 'mounted');
    mkdirSync(this.directory);
  }

  /** From now on nothing is written, and calls fail. */
  cut(survivor: Survivor): void {
    if (statSync(this.directory).dev === statSync(this.#folder).dev)
      throw new Error(`nothing is mounted: directory=${this.directory}`);
    run('xfs_io', '-x', '-c', survivor === 'journal' ? 'shutdown -f' : 'shutdown', this.directory);
  }

  /** Mounts what was written. Nobody may have a file of it open. */
  restart(): void {
    this.#unmount();
    run('mount', '-o', 'loop', this.#image, this.directory);
    this.#isMounted = true;
  }

  #unmount(): void {
    if (this.#isMounted) run('umount', this.directory);
    this.#isMounted = false;
  }
}

function run(program: string, ...words: readonly string[]): void {
  execFileSync(program, words, { stdio: 'pipe' });
}
