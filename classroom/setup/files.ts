import { existsSync, readFileSync, statSync } from 'node:fs';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { KeptFile } from './set-up.ts';

/** A roster or an assignment as a run uses it. */
export interface UsedFile {
  /** As messages name it. */
  readonly path: string;
  readonly bytes: Uint8Array;
  /** What has happened to a remembered file since the last run. */
  readonly since?: 'changed' | 'gone' | undefined;
}

/** A file that the teacher named, as it is stored. Throws ClassInputError when it cannot be read. */
export function readGivenBytes(path: string, what: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new ClassInputError(
      `Can't read the ${what} ${path} (${(error as NodeJS.ErrnoException).code}).`,
      'Check the path.',
    );
  }
}

/** The `assignment.json` of the first of these folders that has one. */
export function readBeside(folders: readonly string[]): UsedFile | undefined {
  const path = folders.map((folder) => join(folder, 'assignment.json')).find(existsSync);
  return path ? { path: shorten(path), bytes: readGivenBytes(path, 'assignment') } : undefined;
}

/** A remembered file as it is now, or else its copy. */
export function readKept({ path, base64 }: KeptFile, what: string): UsedFile {
  const copy = Buffer.from(base64, 'base64');
  // A script can have given it through a pipe.
  if (!existsSync(path) || !statSync(path).isFile())
    return { path: shorten(path), bytes: copy, since: 'gone' };
  const bytes = readGivenBytes(path, what);
  return { path: shorten(path), bytes, since: copy.equals(bytes) ? undefined : 'changed' };
}

export function keepFile({ path, bytes }: UsedFile): KeptFile {
  return { path: resolve(path), base64: Buffer.from(bytes).toString('base64') };
}

/** A path as the teacher would type it here. */
export function shorten(path: string): string {
  const near = relative('.', path) || '.';
  return near.startsWith('..') || isAbsolute(near) ? resolve(path) : near;
}

export function tellFile({ path, since }: Omit<UsedFile, 'bytes'>): string {
  if (since === 'gone') return `${path} (missing, so the class's saved copy is used)`;
  return since === 'changed' ? `${path} (changed since the last run)` : path;
}
