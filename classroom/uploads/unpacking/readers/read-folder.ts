import { closeSync, constants, lstatSync, openSync, readFileSync } from 'node:fs';
import { toolFolders } from '../../../../grader/index.ts';
import { isForbidden } from '../../../inputs/common/file-errors.ts';
import { isGitDirectory } from '../entry.ts';
import type { FileSink } from '../file-collector.ts';
import { type DirectoryItem, encodePath, readDirectory } from '../file-name.ts';
import { isDispensable } from '../forbidden-file.ts';
import { intakeLimits } from '../intake-limits.ts';
import { describeBadPath, IntakeProblem, linkAdvice } from '../intake-problem.ts';
import { chooseTime, type SourcedTime } from '../sourced-time.ts';

const openFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;

/** The reason to skip a bare repository that has other files next to it. */
export const bareAdvice =
  "it's part of a bare git repository, which is only read on its own. Put a clone of it in its place";

/**
 * Recursively collects the regular files in a folder, without following symlinks. Returns the time
 * of the newest stored file, or null.
 */
export function readFolder(root: string, files: FileSink): SourcedTime | null {
  const times: (SourcedTime | null)[] = [];
  const visit = (folder: string, prefix: string, depth: number) => {
    const entries = prefix ? listSubfolder(folder, prefix.slice(0, -1), files) : listFolder(folder);
    if (isGitDirectory(entries.map(({ name }) => name))) files.skip(`${prefix}HEAD`, bareAdvice);
    for (const entry of entries) {
      const name = prefix + entry.name;
      if (entry.isFolder) {
        if (depth >= intakeLimits.depth)
          files.skip(name, `it's nested more than ${intakeLimits.depth} folders deep`);
        else if (toolFolders.has(entry.name)) files.offer(`${name}/.`, 0);
        else visit(entry.path, `${name}/`, depth + 1);
      } else if (entry.isFile) {
        times.push(readSingleFile(entry.path, name, files));
      } else files.skip(name, linkAdvice);
    }
  };
  visit(root, '', 0);
  return chooseTime(times);
}

/** An item in a student's folder. A symlink is neither a file nor a folder. */
interface ListedItem extends DirectoryItem {
  readonly isFolder: boolean;
  readonly isFile: boolean;
}

/** Lists a folder. Throws IntakeProblem if its path can't be used. */
export function listFolder(folder: string): ListedItem[] {
  try {
    return readDirectory(folder).map((item) => {
      const stat = lstatSync(encodePath(item.path));
      return { ...item, isFolder: stat.isDirectory(), isFile: stat.isFile() };
    });
  } catch (error) {
    throw new IntakeProblem(describeBadPath(error));
  }
}

/** Lists a subfolder of a submission, or skips it if its path can't be used. */
function listSubfolder(folder: string, name: string, files: FileSink): ListedItem[] {
  try {
    return listFolder(folder);
  } catch (error) {
    if (error instanceof IntakeProblem) files.skip(name, error.message);
    else doWithout(`${name}/`, error, files);
    return [];
  }
}

/** Collects one file as `name`. Returns its time, or null if it isn't stored. */
export function readSingleFile(path: string, name: string, files: FileSink): SourcedTime | null {
  const stat = lstatSync(encodePath(path), { throwIfNoEntry: false });
  if (!stat) throw new IntakeProblem('it changed while it was being read. Grade it again');
  const storedPath = stat.isFile() ? files.offer(name, stat.size) : null;
  if (storedPath === null) return null;
  let fd: number;
  try {
    fd = openSync(encodePath(path), openFlags);
  } catch (error) {
    return doWithout(name, error, files);
  }
  try {
    const time: SourcedTime = { ms: stat.mtimeMs, source: 'files' };
    return files.add(storedPath, readFileSync(fd), time) ? time : null;
  } finally {
    closeSync(fd);
  }
}

/** Rethrows an error, unless it's about a forbidden file or folder that grading may not need. */
function doWithout(name: string, error: unknown, { inventory }: FileSink): null {
  if (!isForbidden(error) || !isDispensable(name)) throw error;
  inventory.dispensable.set(name, error);
  return null;
}
