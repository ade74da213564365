import { SourceTree } from '../../../grader/index.ts';
import { isToolingFile } from './classify-path.ts';
import { intakeLimits } from './intake-limits.ts';

/**
 * Holds the TypeScript files whose names don't look like work, such as `dist/heap.ts`, until the
 * whole submission has been read and the imports show which of them are needed.
 */
export class OverlookedFiles {
  private readonly contents = new Map<string, Buffer>();
  private readonly pathsByName = new Map<string, string>();
  private bytes = 0;

  /** Returns whether there's room for the file `name`, which would be stored at `path`. */
  offer(name: string, path: string, bytes: number): boolean {
    const { fileBytes, archiveBytes, entries } = intakeLimits;
    if (bytes > fileBytes || this.bytes + bytes > archiveBytes || this.pathsByName.size >= entries)
      return false;
    this.bytes += bytes;
    this.pathsByName.set(name, path);
    return true;
  }

  /** Takes a file's content. Returns false if `offer` didn't accept that file. */
  add(name: string, content: Buffer): boolean {
    const path = this.pathsByName.get(name);
    if (path) this.contents.set(path, content);
    return path !== undefined;
  }

  /** Returns the paths of the held files that the stored ones import. */
  findImported(stored: ReadonlyMap<string, Buffer>): ReadonlySet<string> {
    if (this.contents.size === 0) return new Set();
    const all = new Map([...this.contents, ...stored]);
    const tree = SourceTree.fromPaths([...all.keys()], (path) => all.get(path)!);
    const entries = [...stored.keys()].filter((path) => !isToolingFile(path));
    const needed = entries.flatMap((entry) => [...tree.readSolution(entry).keys()]);
    return new Set(needed.filter((path) => !stored.has(path)));
  }
}
