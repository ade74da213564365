import { existsSync, readFileSync, statSync } from 'node:fs';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { ClassSetup, SavedFile } from './class-setup.ts';

/** A roster or assignment file, loaded for a run. */
export interface InputFile {
  /** The path to show in messages. */
  readonly path: string;
  readonly bytes: Uint8Array;
  /** What happened to a remembered file since the last run. */
  readonly change?: 'changed' | 'gone' | undefined;
}

/**
 * Reads the raw bytes of a file that the teacher specified. Throws ClassInputError if it can't be
 * read.
 */
export function readInputBytes(path: string, label: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new ClassInputError(
      `Can't read the ${label} ${path} (${(error as NodeJS.ErrnoException).code}).`,
      'Check the path.',
    );
  }
}

/** Reads the first `assignment.json` found in these folders. */
export function findAssignmentFile(folders: readonly string[]): InputFile | undefined {
  const path = folders.map((folder) => join(folder, 'assignment.json')).find(existsSync);
  return path ? { path: shortenPath(path), bytes: readInputBytes(path, 'assignment') } : undefined;
}

/** Reads a remembered file from disk, or falls back to the saved copy. */
export function readSavedFile({ path, base64 }: SavedFile, label: string): InputFile {
  const copy = Buffer.from(base64, 'base64');
  // A script may have passed it through a pipe.
  if (!existsSync(path) || !statSync(path).isFile())
    return { path: shortenPath(path), bytes: copy, change: 'gone' };
  const bytes = readInputBytes(path, label);
  return { path: shortenPath(path), bytes, change: copy.equals(bytes) ? undefined : 'changed' };
}

/** Picks the roster file. A saved sheet name only applies to the saved file. */
export function chooseRoster(
  { roster: path, sheet }: { readonly roster?: string | false; readonly sheet?: string },
  savedSetup: ClassSetup | undefined,
): (InputFile & { readonly sheet?: string | undefined }) | undefined {
  const saved = path === false ? undefined : savedSetup?.roster;
  if (path) {
    const savedSheet = saved?.path === resolve(path) ? saved.sheet : undefined;
    return { path, bytes: readInputBytes(path, 'roster'), sheet: sheet ?? savedSheet };
  }
  if (saved) return { ...readSavedFile(saved, 'roster'), sheet: sheet ?? saved.sheet };
  if (sheet === undefined) return undefined;
  throw new ClassInputError(
    '--sheet has no effect without a roster.',
    'Pass the workbook with --roster, or remove --sheet.',
  );
}

export function toSavedFile({ path, bytes }: InputFile): SavedFile {
  return { path: resolve(path), base64: Buffer.from(bytes).toString('base64') };
}

/** Returns a relative path if it's inside the working directory, and otherwise an absolute one. */
export function shortenPath(path: string): string {
  const relativePath = relative('.', path) || '.';
  return relativePath.startsWith('..') || isAbsolute(relativePath) ? resolve(path) : relativePath;
}

export function describeInputFile({ path, change }: Omit<InputFile, 'bytes'>): string {
  if (change === 'gone') return `${path} (missing, so the class's saved copy is used)`;
  return change === 'changed' ? `${path} (changed since the last run)` : path;
}
