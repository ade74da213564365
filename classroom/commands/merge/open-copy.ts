import { readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { createTempFolder, removeTempFolder } from '../../../platform/index.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';
import { unpack } from '../../results/setup/unpack.ts';
import { hasClass } from '../../store/open-store.ts';
import { isArchive } from '../../uploads/unpacking/readers/archive-entries.ts';
import { CourseClass } from '../class.ts';

const howToMerge = "Pass your colleague's copy of the week's folder, or a zip file of it.";

/**
 * Opens a colleague's copy of the class in `out` for the duration of `use`. Throws
 * ClassInputError.
 */
export async function withCopy<T>(
  { path, out }: { readonly path: string; readonly out: string },
  catalog: readonly Exercise[],
  use: (copy: CourseClass) => Promise<T>,
): Promise<T> {
  if (!fileExists(path))
    throw new ClassInputError(`There is no file or folder ${path}.`, howToMerge);
  const temp = createTempFolder('course-merge-');
  const unpacked = join(temp, 'unpacked');
  try {
    const folder = await findClassFolder(path, basename(resolve(out)), unpacked);
    if (realpathSync(folder) === realpathSync(out))
      throw new ClassInputError(`${path} is the folder that you're merging into.`, howToMerge);
    const copy = await CourseClass.read(resolve(folder), catalog).catch((error) => {
      // SQLITE_ERROR means that the file has other tables than a class.
      if (!(error instanceof ClassInputError) && error.code !== 'SQLITE_ERROR') throw error;
      const fix = error instanceof ClassInputError ? error.fix : 'Ask for the whole folder again.';
      const message = `Can't read the class in ${path}: ${error.message}`;
      throw new ClassInputError(message.replaceAll(unpacked, path), fix.replaceAll(unpacked, path));
    });
    return await use(copy).finally(() => copy.close());
  } finally {
    removeTempFolder(temp);
  }
}

/**
 * Zipping and unzipping often wrap a folder in others, so this looks inside those. Among several
 * weeks, it picks the one that's named like the teacher's.
 */
async function findClassFolder(path: string, week: string, unpackTo: string): Promise<string> {
  const isPacked = !statSync(path).isDirectory() && isArchive(path);
  if (isPacked) await unpack(path, unpackTo);
  let folder = isPacked ? unpackTo : path;
  while (!hasClass(folder)) {
    const names = listFolders(folder).filter((name) => name !== '__MACOSX');
    const inner = names.includes(week) ? [week] : names;
    if (inner.length !== 1)
      throw new ClassInputError(`${path} isn't the folder of one graded week.`, howToMerge);
    folder = join(folder, inner[0]!);
  }
  return folder;
}

function listFolders(path: string): string[] {
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [];
  const entries = readdirSync(path, { withFileTypes: true });
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
}
