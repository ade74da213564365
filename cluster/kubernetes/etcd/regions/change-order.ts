import type { KeyValueEvent } from 'course/kit';
import type { Region } from './region.ts';

/** A revision and, for each of its changes, the region that holds it. */
interface Revision {
  readonly revision: number;
  readonly regions: readonly Region[];
}

/**
 * Restores the global order of etcd's changes. The store is sharded into regions (key ranges), and
 * each only knows its own changes. This records which regions each revision touched, in order, and
 * merges their change lists accordingly.
 */
export class ChangeOrder {
  #revisions: Revision[] = [];
  /** The last result, cached because many watchers make the same request after each change. */
  #cached: { readonly from: number; readonly changes: readonly KeyValueEvent[] } | undefined;

  record(revision: number, regions: readonly Region[]): void {
    this.#cached = undefined;
    this.#revisions.push({ revision, regions });
  }

  /** Discards the changes at or before `revision`. */
  compact(revision: number): void {
    this.#cached = undefined;
    this.#revisions = this.#revisions.slice(this.#indexAfter(revision));
  }

  /** Returns the changes at or after `from`, oldest first. */
  read(from: number): KeyValueEvent[] {
    if (this.#cached?.from !== from) this.#cached = { from, changes: this.#readRegions(from) };
    return [...this.#cached.changes];
  }

  #readRegions(from: number): KeyValueEvent[] {
    const changes: KeyValueEvent[] = [];
    const unread = new Map<Region, KeyValueEvent[]>();
    // Moves the region's next change to `changes` if it's no newer than `revision`, and returns
    // whether it did.
    const takeNextChange = (region: Region, revision: number) => {
      if (!unread.has(region)) unread.set(region, region.changes(from).reverse());
      const pending = unread.get(region)!;
      const hasChange = pending.length > 0 && pending.at(-1)!.kv.modRevision <= revision;
      if (hasChange) changes.push(pending.pop()!);
      return hasChange;
    };
    for (const { revision, regions } of this.#revisions.slice(this.#indexAfter(from - 1))) {
      for (const region of regions) takeNextChange(region, revision);
      // A region's store may be the learner's implementation, and a buggy one may report extra
      // changes for this revision. Pass those on too.
      for (const region of new Set(regions)) {
        while (takeNextChange(region, revision));
      }
    }
    return changes;
  }

  #indexAfter(revision: number): number {
    // Search from the end, because most readers only want recent changes.
    return this.#revisions.findLastIndex((each) => each.revision <= revision) + 1;
  }
}
