import { lstatSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { ClassInputError } from '../../../classroom/index.ts';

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
    "Set --out to a folder, or to a path that doesn't exist yet.",
  );
}
