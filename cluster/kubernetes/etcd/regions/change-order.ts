import type { KeyValueEvent } from 'course/kit';
import type { Region } from './region.ts';

/** A revision, and the region of each of its changes. */
interface Revision {
  readonly revision: number;
  readonly regions: readonly Region[];
}

/** In which order changes were made: a region knows only its own. */
export class ChangeOrder {
  #revisions: Revision[] = [];
  /** What was read last. Many watchers ask for the same after each change. */
  #known: { readonly from: number; readonly changes: readonly KeyValueEvent[] } | undefined;

  note(revision: number, regions: readonly Region[]): void {
    this.#known = undefined;
    this.#revisions.push({ revision, regions });
  }

  /** Nobody will ask for changes at or before `revision`. */
  forget(revision: number): void {
    this.#known = undefined;
    this.#revisions = this.#revisions.slice(this.#placeAfter(revision));
  }

  /** The changes at or after `from`, oldest first. */
  read(from: number): KeyValueEvent[] {
    if (this.#known?.from !== from) this.#known = { from, changes: this.#readRegions(from) };
    return [...this.#known.changes];
  }

  #readRegions(from: number): KeyValueEvent[] {
    const changes: KeyValueEvent[] = [];
    const unread = new Map<Region, KeyValueEvent[]>();
    const take = (region: Region, revision: number) => {
      if (!unread.has(region)) unread.set(region, region.changes(from).reverse());
      const rest = unread.get(region)!;
      const isDue = rest.length > 0 && rest.at(-1)!.kv.modRevision <= revision;
      if (isDue) changes.push(rest.pop()!);
      return isDue;
    };
    for (const { revision, regions } of this.#revisions.slice(this.#placeAfter(from - 1))) {
      for (const region of regions) take(region, revision);
      // A learner's store can tell more than it was asked to change. Nobody shall miss it.
      for (const region of new Set(regions)) while (take(region, revision));
    }
    return changes;
  }

  #placeAfter(revision: number): number {
    // Most readers only ask for what is new.
    return this.#revisions.findLastIndex((each) => each.revision <= revision) + 1;
  }
}
