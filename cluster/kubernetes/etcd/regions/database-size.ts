import type { KeyValue } from 'course/kit';

/** The memory that a version of a key needs beyond its text, both here and in readers' caches. */
const overheadBytes = 500;

/** Returns the approximate size of one version of a key, in bytes. */
export function sizeOf({ key, value }: Pick<KeyValue, 'key' | 'value'>): number {
  return key.length + value.length + overheadBytes;
}

/**
 * Tracks how large etcd's database file would be. Overwriting or deleting a key frees nothing,
 * because its old version stays until a compaction. The file then keeps its size until it's
 * defragmented.
 */
export class DatabaseSize {
  #inUse = 0;
  #total = 0;
  /** The bytes that a compaction at or after each revision frees, oldest first. */
  #obsolete: { readonly revision: number; readonly bytes: number }[] = [];

  /** The size of the file, in bytes. */
  get total(): number {
    return this.#total;
  }

  /** The size of all versions that haven't been compacted, in bytes. */
  get inUse(): number {
    return this.#inUse;
  }

  /** Records a new version of a key. */
  add(bytes: number): void {
    this.#inUse += bytes;
    this.#total = Math.max(this.#total, this.#inUse);
  }

  /** Records that a version was overwritten or deleted at `revision`. */
  supersede(revision: number, bytes: number): void {
    this.#obsolete.push({ revision, bytes });
  }

  compact(revision: number): void {
    for (const each of this.#obsolete) {
      if (each.revision <= revision) this.#inUse -= each.bytes;
    }
    this.#obsolete = this.#obsolete.filter((each) => each.revision > revision);
  }

  defragment(): void {
    this.#total = this.#inUse;
  }
}
