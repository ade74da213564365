import type { KeyValueEvent } from 'course/kit';
import type { Region } from './region.ts';

/** A revision and, for each of its changes, the region that holds it. */
interface Revision {
  readonly revision: number;
  readonly regions: readonly Region[];
}

/** Tracks the global order of changes, since each region only knows its own. */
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
    const take = (region: Region, revision: number) => {
      if (!unread.has(region)) unread.set(region, region.changes(from).reverse());
      const pending = unread.get(region)!;
      const isDue = pending.length > 0 && pending.at(-1)!.kv.modRevision <= revision;
      if (isDue) changes.push(pending.pop()!);
      return isDue;
    };
    for (const { revision, regions } of this.#revisions.slice(this.#indexAfter(from - 1))) {
      for (const region of regions) take(region, revision);
      // A learner's store may report more changes than were made. Pass those on too.
      for (const region of new Set(regions)) while (take(region, revision));
    }
    return changes;
  }

  #indexAfter(revision: number): number {
    // Search from the end, because most readers only want recent changes.
    return this.#revisions.findLastIndex((each) => each.revision <= revision) + 1;
  }
}
