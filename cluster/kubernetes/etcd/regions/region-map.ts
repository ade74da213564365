import { compareBytes, fromKey, type KeyValue, type MultiVersionStore } from 'course/kit';
import { Region } from './region.ts';

export interface RegionMapOptions {
  readonly newStore: () => MultiVersionStore;
  /** A region whose store holds more versions than this is replaced with new ones. */
  readonly maxVersions: number;
}

/**
 * Maps keys to regions. A region is a contiguous key range with its own small store, which keeps a
 * learner's slow store implementation fast. Regions are split when they're full and merged when
 * they're nearly empty. Both create new regions from the current keys, and the old ones (their
 * predecessors) serve earlier revisions until those are compacted.
 */
export class RegionMap {
  readonly #options: RegionMapOptions;
  /** The current regions in key order. Together they cover all keys. */
  readonly #regions: Region[];
  /** Each region's predecessors, kept for as long as their revisions can be read. */
  readonly #predecessors = new Map<Region, readonly Region[]>();

  /** `kvs` are the contents at `revision`, sorted by key. */
  constructor(options: RegionMapOptions, revision: number, kvs: readonly KeyValue[]) {
    this.#options = options;
    this.#regions = this.#createRegions({ start: '', since: revision }, kvs);
  }

  /** Returns the regions that held a range at `revision`, in key order. */
  find(revision: number, key: string, rangeEnd?: string): readonly Region[] {
    const first = this.#indexOf(key);
    const last = rangeEnd === undefined ? first : this.#indexOf(rangeEnd);
    const end = rangeEnd === fromKey ? this.#regions.length : last + 1;
    return this.#resolveAt(revision, this.#regions.slice(first, end));
  }

  /** Splits a region if it's full. `revision` is the current revision. */
  splitIfFull(region: Region, revision: number): void {
    if (region.versionCount > this.#options.maxVersions) this.#rebuild([region], revision);
  }

  /**
   * Discards the history before `compacted` and merges small regions. `revision` is the current
   * revision.
   */
  compact(compacted: number, revision: number): void {
    const all = new Set(this.#regions);
    for (const region of all) {
      if (region.bounds.since <= compacted) this.#predecessors.delete(region);
      for (const older of this.#predecessors.get(region) ?? []) all.add(older);
      region.compact(compacted);
    }
    for (const group of this.#findMergeable()) this.#rebuild(group, revision);
  }

  #resolveAt(revision: number, regions: readonly Region[]): readonly Region[] {
    if (regions.every(({ bounds }) => bounds.since <= revision)) return regions;
    const older = regions.flatMap((region) =>
      region.bounds.since <= revision ? region : (this.#predecessors.get(region) ?? []),
    );
    return this.#resolveAt(revision, [...new Set(older)]);
  }

  /** Replaces adjacent regions with new ones. The old ones still serve past revisions. */
  #rebuild(old: readonly Region[], revision: number): void {
    const { start } = old[0]!.bounds;
    const { end } = old.at(-1)!.bounds;
    const kvs = old.flatMap((region) => region.range(revision, start || fromKey, end ?? fromKey));
    const rebuilt = this.#createRegions({ start, end, since: revision }, kvs);
    for (const region of rebuilt) this.#predecessors.set(region, old);
    this.#regions.splice(this.#indexOf(start), old.length, ...rebuilt);
  }

  /** Distributes keys over new regions, filling each one halfway. */
  #createRegions({ start, end, since }: Region['bounds'], kvs: readonly KeyValue[]): Region[] {
    const { newStore, maxVersions } = this.#options;
    const keysPerRegion = Math.ceil(maxVersions / 2);
    const count = Math.max(1, Math.ceil(kvs.length / keysPerRegion));
    const startOf = (i: number) =>
      i === 0 ? start : i === count ? end : kvs[i * keysPerRegion]!.key;
    return Array.from({ length: count }, (_, i) => {
      const bounds = { start: startOf(i)!, end: startOf(i + 1), since };
      return new Region(newStore(), bounds, kvs.slice(i * keysPerRegion, (i + 1) * keysPerRegion));
    });
  }

  /** Finds groups of adjacent regions whose keys fit in a single one. */
  #findMergeable(): Region[][] {
    const groups: Region[][] = [];
    let capacity = -1;
    for (const region of this.#regions) {
      if (region.keyCount > capacity) {
        groups.push([]);
        capacity = this.#options.maxVersions / 2;
      }
      groups.at(-1)!.push(region);
      capacity -= region.keyCount;
    }
    return groups.filter(({ length }) => length > 1);
  }

  /** Returns the index of the region that a key belongs to. */
  #indexOf(key: string): number {
    let low = 0;
    let high = this.#regions.length;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (compareBytes(this.#regions[middle]!.bounds.start, key) <= 0) low = middle;
      else high = middle;
    }
    return low;
  }
}
