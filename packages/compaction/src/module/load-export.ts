/** Loading a named export of a user's module, on this thread or in a worker. */
import { createRequire } from 'node:module';
import { isAbsolute, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ClorthoError, checkDescriptors } from '@clortho/base';

/** An export of a module that every process of a store can load. */
export interface ModuleReference {
  /**
   * A URL (`new URL('./operators.js', import.meta.url).href`), an absolute path, or a specifier resolved from the
   * working directory of the process.
   */
  readonly module: string;
  readonly export: string;
  /** The name and version that the store remembers; the export must agree. */
  readonly name: string;
  readonly version: number;
}

/** The URLs that this thread has imported. */
const imported = new Set<string>();

/**
 * Imports the module and returns the export.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if the module cannot be loaded or has no such export; `CLORTHO_UNAVAILABLE` if the process is out of
 *   file descriptors.
 */
export async function loadExport(reference: ModuleReference): Promise<unknown> {
  const facts = `module=${reference.module} export=${reference.export}`;
  let namespace: Readonly<Record<string, unknown>>;
  try {
    const url = moduleUrl(reference.module);
    // An import that has failed fails for as long as its thread lives.
    if (!imported.has(url)) checkDescriptors();
    namespace = (await import(url)) as Readonly<Record<string, unknown>>;
    imported.add(url);
  } catch (cause) {
    const isPassing = /^E[MN]FILE$/.test((cause as NodeJS.ErrnoException | undefined)?.code ?? '');
    throw new ClorthoError(
      isPassing ? 'CLORTHO_UNAVAILABLE' : 'CLORTHO_INVALID',
      `the module cannot be loaded: ${facts}`,
      { cause },
    );
  }
  const exported = namespace[reference.export];
  if (exported === undefined)
    throw new ClorthoError('CLORTHO_INVALID', `the module has no such export: ${facts}`);
  return exported;
}

/**
 * Returns a reference that means the same after the working directory has changed; what is not to a module, as it is.
 *
 * @throws what `require.resolve` throws, if the module cannot be found.
 */
export function absoluteReference<Reference>(reference: Reference): Reference {
  const { module, export: name } = (reference ?? {}) as Partial<ModuleReference>;
  return module === undefined || name === undefined ? reference : { ...reference, module: moduleUrl(module) };
}

function moduleUrl(specifier: string): string {
  if (/^[a-z]{2,}:/.test(specifier)) return specifier;
  if (isAbsolute(specifier)) return pathToFileURL(specifier).href;
  return pathToFileURL(createRequire(join(process.cwd(), 'package.json')).resolve(specifier)).href;
}
