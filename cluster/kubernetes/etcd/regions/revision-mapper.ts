import type { KeyValue } from 'course/kit';

/**
 * Translates between global revisions, which clients see, and a region's local ones. A region's
 * store counts from 1 and starts with one put for each of its initial keys.
 */
export class RevisionMapper {
  /** The local revision after the initial keys were written. */
  readonly #filledAt: number;
  /**
   * The initial keys with their global revisions and versions. Values are omitted to save memory.
   */
  readonly #initialKvs: ReadonlyMap<string, KeyValue>;
  /** The global revision for each local revision after `#filledAt`. */
  readonly #globalRevisions: number[] = [];
  /** The global revision of the write in progress. */
  #pendingRevision = 0;

  constructor(filledAt: number, kvs: readonly KeyValue[]) {
    this.#filledAt = filledAt;
    this.#initialKvs = new Map(kvs.map((kv) => [kv.key, { ...kv, value: '' }]));
  }

  /** Starts a write that gets the global `revision` if it changes anything. */
  begin(revision: number): void {
    this.#pendingRevision = revision;
  }

  /** Records that the write changed something. */
  commit(): void {
    this.#globalRevisions.push(this.#pendingRevision);
  }

  /**
   * Returns the local revision of the last change at or before a global revision, which must not
   * predate the region.
   */
  toLocal(revision: number): number {
    return this.#filledAt + this.#globalRevisions.findLastIndex((each) => each <= revision) + 1;
  }

  /** Converts a key's local revisions and version to the global ones. */
  toGlobalKv(kv: KeyValue): KeyValue {
    if (kv.modRevision <= this.#filledAt)
      return { ...this.#initialKvs.get(kv.key)!, value: kv.value };
    const modRevision = this.#toGlobal(kv.modRevision);
    if (kv.createRevision === 0) return { ...kv, modRevision };
    if (kv.createRevision > this.#filledAt)
      return { ...kv, modRevision, createRevision: this.#toGlobal(kv.createRevision) };
    const { createRevision, version } = this.#initialKvs.get(kv.key)!;
    return { ...kv, modRevision, createRevision, version: version + kv.version - 1 };
  }

  #toGlobal(localRevision: number): number {
    return this.#globalRevisions[localRevision - this.#filledAt - 1] ?? this.#pendingRevision;
  }
}
