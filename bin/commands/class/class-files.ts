import { existsSync, lstatSync, readFileSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { ClassInputError, decodeFile } from '../../../grader/index.ts';

/** A text file that the teacher named, in any encoding. Throws ClassInputError when it cannot be read. */
export function readGivenFile(path: string, what: string): { text: string; path: string } {
  return { text: decodeFile(readGivenBytes(path, what), path), path };
}

/** A file that the teacher named, as it is stored. Throws ClassInputError when it cannot be read. */
export function readGivenBytes(path: string, what: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new ClassInputError(
      `The ${what} ${path} cannot be read (${(error as NodeJS.ErrnoException).code}).`,
      'Check the path.',
    );
  }
}

/** A folder that the teacher named. Throws ClassInputError when there is none. */
export function requireFolder(path: string): string {
  const stat = existsSync(path) ? statSync(path) : undefined;
  if (stat?.isDirectory()) return path;
  if (stat)
    throw new ClassInputError(
      `${path} is a file, not a folder.`,
      'Unpack it, and give the path of the new folder.',
    );
  throw new ClassInputError(
    `There is no folder ${path}.`,
    'Name the folder that holds one entry per learner.',
  );
}

/** Throws ClassInputError where no folder can be made, because something else has its name or that of a folder above it. */
export function requireRoomForFolder(path: string): void {
  if (dirname(path) !== path) requireRoomForFolder(dirname(path));
  if (
    !lstatSync(path, { throwIfNoEntry: false }) ||
    statSync(path, { throwIfNoEntry: false })?.isDirectory()
  )
    return;
  throw new ClassInputError(
    `${path} is not a folder.`,
    'Give --out a folder, or a name that is free.',
  );
}
