import { lstatSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { ClassInputError } from '../../../classroom/index.ts';

/**
 * Throws ClassInputError if a directory can't be created at this path, because the path or one of
 * its ancestors exists and isn't a directory.
 */
export function requireDirectoryPath(path: string): void {
  if (dirname(path) !== path) requireDirectoryPath(dirname(path));
  if (
    !lstatSync(path, { throwIfNoEntry: false }) ||
    statSync(path, { throwIfNoEntry: false })?.isDirectory()
  )
    return;
  throw new ClassInputError(
    `${path} is not a folder.`,
    "Set --out to a folder, or to a path that doesn't exist yet.",
  );
}
