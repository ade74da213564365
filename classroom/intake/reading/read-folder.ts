import { closeSync, constants, fstatSync, lstatSync, openSync, readFileSync } from 'node:fs';
import type { FileSink } from '../file-collector.ts';
import { type DirectoryItem, encodePath, readDirectory } from '../file-name.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeProblem } from '../intake-problem.ts';
import { chooseTime, type SourcedTime } from '../sourced-time.ts';

const openFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
const skippedFolders = new Set(['node_modules', '.git', '.course', '__MACOSX']);

/** Collects the ordinary files below a folder. Links are never followed. Gives the time of the newest kept file, or null. */
export function readFolder(root: string, files: FileSink): SourcedTime | null {
  const times: (SourcedTime | null)[] = [];
  const visit = (folder: string, prefix: string, depth: number) => {
    const entries = prefix ? listInner(folder, prefix.slice(0, -1), files) : listFolder(folder);
    for (const entry of entries) {
      const name = prefix + entry.name;
      if (entry.isFolder) {
        if (depth >= intakeLimits.depth)
          files.skip(name, `it's nested more than ${intakeLimits.depth} folders deep`);
        else if (skippedFolders.has(entry.name)) files.offer(`${name}/.`, 0);
        else visit(entry.path, `${name}/`, depth + 1);
      } else if (entry.isFile) {
        times.push(readOne(entry.path, name, files));
      } else files.skip(name, "it's a link or a device, not a regular file");
    }
  };
  visit(root, '', 0);
  return chooseTime(times);
}

/** Something in a learner's folder. A link is neither a file nor a folder. */
interface ListedItem extends DirectoryItem {
  readonly isFolder: boolean;
  readonly isFile: boolean;
}

/** What lies in a folder. Throws IntakeProblem when that cannot be seen. */
export function listFolder(folder: string): ListedItem[] {
  try {
    return readDirectory(folder).map((item) => {
      const stat = lstatSync(encodePath(item.path));
      return { ...item, isFolder: stat.isDirectory(), isFile: stat.isFile() };
    });
  } catch (error) {
    throw new IntakeProblem(
      `the operating system returned an error (${(error as NodeJS.ErrnoException).code})`,
    );
  }
}

/** The same for a folder in a submission: what cannot be seen is left out, and does not spoil the rest. */
function listInner(folder: string, name: string, files: FileSink): ListedItem[] {
  try {
    return listFolder(folder);
  } catch (error) {
    files.skip(name, (error as Error).message);
    return [];
  }
}

/** Collects one file under a name of its own. Gives its time, or null when it is not kept. */
export function readOne(path: string, name: string, files: FileSink): SourcedTime | null {
  let fd: number;
  try {
    fd = openSync(encodePath(path), openFlags);
  } catch (error) {
    files.skip(
      name,
      `the operating system returned an error (${(error as NodeJS.ErrnoException).code})`,
    );
    return null;
  }
  try {
    const stat = fstatSync(fd);
    if (!stat.isFile()) return null;
    const kept = files.offer(name, stat.size);
    if (kept === null) return null;
    const time: SourcedTime = { ms: stat.mtimeMs, source: 'files' };
    return files.add(kept, readFileSync(fd), time) ? time : null;
  } finally {
    closeSync(fd);
  }
}
