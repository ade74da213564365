import { lstatSync, readFileSync, truncateSync } from 'node:fs';
import { dirname, extname, resolve } from 'node:path';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { fileExists, tryRead } from '../../inputs/common/file-errors.ts';
import type { ClassSetup } from '../../store/class-setup.ts';
import { canOpenFolder } from '../../uploads/unpacking/entry.ts';
import { getBaseName } from '../../uploads/unpacking/exercise-files/normalize-file-name.ts';
import { encodePath, readDirectory } from '../../uploads/unpacking/file-name.ts';
import { hashBytes } from '../../uploads/unpacking/hash-tree.ts';
import { hashOriginal, type InputFile, readSavedCopy } from './input-files.ts';

/** Enough for `<hash>/week-1/admin/roster.csv`. Anything deeper is a student's workspace. */
const maxDepth = 4;

/** Returns whether a class already holds this whole file, in which case nothing is removed. */
export function isSavedWhole(file: InputFile, setup: ClassSetup | undefined): boolean {
  const saved = setup?.roster;
  if (!saved || saved.trimmed) return false;
  return hashOriginal(readSavedCopy(saved)) === hashOriginal(file);
}

/**
 * Lists the files that are identical to the roster in the downloads that were unpacked under `out`.
 * A copy that names the files beside it isn't listed, since matching reads it as a list of owners.
 */
export function findRosterCopies(
  file: InputFile,
  roster: readonly RosterLearner[],
  out: string,
): string[] {
  const downloads = resolve(out, 'downloads');
  if (!fileExists(downloads)) return [];
  const hash = hashOriginal(file);
  const cells = new Set(
    roster.flatMap(({ unparsedCells = {} }) => Object.values(unparsedCells)).map(getBaseName),
  );
  return listFiles(downloads, extname(file.path), maxDepth).filter(
    (path) =>
      path !== resolve(file.path) &&
      tryRead('forbidden', () => hashBytes(readFileSync(encodePath(path)))) === hash &&
      !readDirectory(dirname(path)).some(({ name }) => cells.has(name.normalize())),
  );
}

/** The files stay, because the names in a download decide where its submissions are. */
export function emptyRosterCopies(paths: readonly string[]): void {
  for (const path of paths) truncateSync(encodePath(path));
}

function listFiles(dir: string, extension: string, depth: number): string[] {
  return readDirectory(dir).flatMap(({ name, path }) => {
    const stat = lstatSync(encodePath(path));
    if (stat.isDirectory())
      return depth > 1 && canOpenFolder(path) ? listFiles(path, extension, depth - 1) : [];
    return stat.isFile() && extname(name) === extension ? [path] : [];
  });
}
