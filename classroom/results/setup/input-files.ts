import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';
import { type InputKind, readInputBytes } from '../../inputs/common/read-input-bytes.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import type { TextFile } from '../../inputs/tables/encoding.ts';
import type { ClassSetup, RememberedFile, SavedFile } from '../../store/class-setup.ts';
import { hashBytes } from '../../uploads/unpacking/hash-tree.ts';

/** A roster or assignment file, loaded for a run. Its path is the one to show in messages. */
export interface InputFile extends RememberedFile, TextFile {
  readonly trimmed?: SavedFile['trimmed'];
  /** What happened to a remembered file since the last run. */
  readonly change?: 'changed' | 'gone' | undefined;
}

/** A roster file, and the sheet that the teacher chose. */
export interface RosterInput extends InputFile {
  readonly sheet?: string | undefined;
}

/** Reads a file, but returns the class's `saved` copy if the teacher has declined this version. */
export function readInputFile(path: string, label: InputKind, saved?: SavedFile | null): InputFile {
  const bytes = readInputBytes(path, label);
  const isDeclined =
    saved?.path === resolve(path) &&
    saved.declined !== undefined &&
    hashBytes(bytes).startsWith(saved.declined);
  return isDeclined ? { ...readSavedCopy(saved), declined: saved.declined } : { path, bytes };
}

/** Reads the first `assignment.json` found in these folders. */
export function findAssignmentFile(
  folders: readonly string[],
  saved?: SavedFile | null,
): InputFile | undefined {
  const path = folders.map((folder) => join(folder, 'assignment.json')).find(fileExists);
  return path ? readInputFile(shortenPath(path), 'assignment', saved) : undefined;
}

/** Returns a file as it was when the class was graded. */
export function readSavedCopy({ path, base64, trimmed }: SavedFile): InputFile {
  return { path: shortenPath(path), bytes: Buffer.from(base64, 'base64'), trimmed };
}

/** Reads a remembered file from disk, or falls back to the saved copy. */
export function readSavedFile(saved: SavedFile, label: InputKind): InputFile {
  const copy = readSavedCopy(saved);
  // A script may have passed it through a pipe.
  if (!fileExists(saved.path) || !statSync(saved.path).isFile()) return { ...copy, change: 'gone' };
  const file = readInputFile(copy.path, label, saved);
  return hashOriginal(copy) === hashOriginal(file) ? file : { ...file, change: 'changed' };
}

/** Returns the hash of the teacher's file, even if this is a trimmed copy of it. */
export function hashOriginal({ bytes, trimmed }: InputFile): string {
  return trimmed?.hash ?? hashBytes(bytes);
}

/** Picks the roster file. A saved sheet name only applies to the saved file. */
export function chooseRoster(
  { roster: path, sheet }: { readonly roster?: string | false; readonly sheet?: string },
  savedSetup: ClassSetup | undefined,
): RosterInput | undefined {
  const saved = path === false ? undefined : savedSetup?.roster;
  if (path) {
    const savedSheet = saved?.path === resolve(path) ? saved.sheet : undefined;
    return withSheet(readInputFile(path, 'roster', saved), sheet, savedSheet);
  }
  if (saved) return withSheet(readSavedFile(saved, 'roster'), sheet, saved.sheet);
  if (sheet === undefined) return undefined;
  throw new ClassInputError(
    '--sheet has no effect without a roster.',
    'Pass the workbook with --roster, or remove --sheet.',
  );
}

function withSheet(
  file: InputFile,
  sheet: string | undefined,
  savedSheet: string | undefined,
): RosterInput {
  if (file.trimmed && sheet !== undefined && sheet !== savedSheet)
    throw new ClassInputError(
      `Can't switch to the sheet "${sheet}": the class's copy of ${file.path} only has the sheet that it was graded with.`,
      'Pass the workbook with --roster, or remove --sheet.',
    );
  return { ...file, sheet: sheet ?? savedSheet };
}

export function toSavedFile({ path, bytes, declined, trimmed }: InputFile): SavedFile {
  return { path: resolve(path), base64: Buffer.from(bytes).toString('base64'), declined, trimmed };
}

export function describeInputFile({ path, change, declined }: Omit<InputFile, 'bytes'>): string {
  if (declined) return `${path} (this week's saved copy)`;
  if (change === 'gone') return `${path} (missing, so the class's saved copy is used)`;
  return change === 'changed' ? `${path} (changed since the last run)` : path;
}
