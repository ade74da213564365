// Everything under `versions/`, in `.course/` and in its mirror, is an object: a file that's named
// after a hash of its contents and never changes, as in git. Two copies of the store therefore merge
// by copying the names that one of them lacks, and unpacking an old backup can't undo anything.
//
// An object is either the bytes of a learner's file or, if its name has a label, a log entry in
// JSON. Names have no extension, so that formatters leave the files alone.
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { unlessMissing } from '../disk/disk-errors.ts';
import { replaceFile } from '../disk/replace-file.ts';
import { type FileContent, hashContent, hashLength, readContent } from './file-content.ts';

export const storeFolder = 'versions';
export const journalFolder = 'journal';

const objectName = new RegExp(`^([\\w.]+\\.)?[0-9a-f]{${hashLength}}$`);

export function isEntry(name: string): boolean {
  return name.includes('.');
}

/** Lists the store's directories in a `.course/` or a mirror: one per exercise, and the journal. */
export function listLogs(root: string): string[] {
  const entries = unlessMissing(
    () => readdirSync(join(root, storeFolder), { withFileTypes: true }),
    [],
  );
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
}

/** One directory of objects. */
export class ObjectStore {
  private readonly dir: string;

  /** `root` is a `.course/` or a mirror. */
  constructor(root: string, log: string) {
    this.dir = join(root, storeFolder, log);
  }

  /** May include other files, such as one that a killed process was writing. `read` rejects them. */
  list(): string[] {
    return unlessMissing(() => readdirSync(this.dir), []);
  }

  pathOf(name: string): string {
    return join(this.dir, name);
  }

  /** Returns null if the object is missing or damaged. */
  read(name: string): FileContent | null {
    if (!objectName.test(name)) return null;
    const content = unlessMissing(() => readContent(this.pathOf(name)), null);
    return content && name.endsWith(hashContent(content)) ? content : null;
  }

  /** Returns the object's name. `fsync` is slow, so it's only for what must survive a power cut. */
  add(content: FileContent, { label, fsync }: { label?: string; fsync: boolean }): string {
    const name = label ? `${label}.${hashContent(content)}` : hashContent(content);
    if (!this.read(name)) replaceFile(this.pathOf(name), content, { fsync });
    return name;
  }

  /** Copies the objects that this store lacks. With `verify`, it also replaces damaged ones. */
  copyFrom(source: ObjectStore, verify = false): number {
    const present = new Set(this.list().filter((name) => !verify || this.read(name)));
    const missing = source.list().filter((name) => !present.has(name));
    let count = 0;
    // Entries go last, so that a full disk leaves none without its files.
    for (const name of missing.sort((a, b) => Number(isEntry(a)) - Number(isEntry(b)))) {
      const content = source.read(name);
      if (!content) continue;
      replaceFile(this.pathOf(name), content, { fsync: false });
      count += 1;
    }
    return count;
  }

  remove(names: readonly string[]): void {
    for (const name of names) rmSync(this.pathOf(name), { force: true });
  }
}
