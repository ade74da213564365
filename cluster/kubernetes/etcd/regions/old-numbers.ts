import type { KeyValue } from 'course/kit';

/**
 * Clients know the revisions of the whole etcd. The store of a region counts its own, from 1, and has put each of its first keys
 * once. This translates between the two.
 */
export class OldNumbers {
  /** The store's own revision when it had all its first keys. */
  readonly #filledAt: number;
  /** The first keys with the numbers that clients know. The values would only take memory. */
  readonly #first: ReadonlyMap<string, KeyValue>;
  /** What clients call the store's revisions since then. */
  readonly #since: number[] = [];
  /** What they will call the revision of the write under way. */
  #next = 0;

  constructor(filledAt: number, kvs: readonly KeyValue[]) {
    this.#filledAt = filledAt;
    this.#first = new Map(kvs.map((kv) => [kv.key, { ...kv, value: '' }]));
  }

  /** A write begins. If it changes something, clients will know it as `revision`. */
  begin(revision: number): void {
    this.#next = revision;
  }

  /** The write has changed something. */
  end(): void {
    this.#since.push(this.#next);
  }

  /** The store's own revision at a moment: that of its last change up to then. Not for moments before it was filled. */
  toOwn(revision: number): number {
    return this.#filledAt + this.#since.findLastIndex((each) => each <= revision) + 1;
  }

  /** A version of a key as clients know it. */
  restore(kv: KeyValue): KeyValue {
    if (kv.modRevision <= this.#filledAt) return { ...this.#first.get(kv.key)!, value: kv.value };
    const modRevision = this.#toOld(kv.modRevision);
    if (kv.createRevision === 0) return { ...kv, modRevision };
    if (kv.createRevision > this.#filledAt)
      return { ...kv, modRevision, createRevision: this.#toOld(kv.createRevision) };
    const { createRevision, version } = this.#first.get(kv.key)!;
    return { ...kv, modRevision, createRevision, version: version + kv.version - 1 };
  }

  #toOld(own: number): number {
    return this.#since[own - this.#filledAt - 1] ?? this.#next;
  }
}
