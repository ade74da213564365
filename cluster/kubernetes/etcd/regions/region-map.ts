import { compareBytes, fromKey, type KeyValue, type MultiVersionStore } from 'course/kit';
import { Region } from './region.ts';

/** How regions are made. */
export interface RegionSettings {
  readonly newStore: () => MultiVersionStore;
  /** When a region's store has been given more versions than this, new stores take its place. */
  readonly mostVersions: number;
}

/** Which keys are where. Regions are divided when they are full, and joined when little is left in them. */
export class RegionMap {
  readonly #settings: RegionSettings;
  /** Those of the present, by their keys. Every key belongs to one of them. */
  readonly #regions: Region[];
  /** The regions that had a region's keys before, as long as somebody can ask for the past. */
  readonly #before = new Map<Region, readonly Region[]>();

  /** `kvs` is what there is at `revision`, by key. */
  constructor(settings: RegionSettings, revision: number, kvs: readonly KeyValue[]) {
    this.#settings = settings;
    this.#regions = this.#fill({ start: '', since: revision }, kvs);
  }

  /** About how much room all present keys need, in characters. */
  get size(): number {
    return this.#regions.reduce((sum, { size }) => sum + size, 0);
  }

  /** The regions that had the keys of a range at `revision`, by their keys. */
  find(revision: number, key: string, rangeEnd?: string): readonly Region[] {
    const first = this.#indexOf(key);
    const last = rangeEnd === undefined ? first : this.#indexOf(rangeEnd);
    const end = rangeEnd === fromKey ? this.#regions.length : last + 1;
    return this.#at(revision, this.#regions.slice(first, end));
  }

  /** Divides the region of a key if it is full. `revision` is the present one. */
  relieve(region: Region, revision: number): void {
    if (region.versionCount > this.#settings.mostVersions) this.#renew([region], revision);
  }

  /** Forgets what no reader at or after `compacted` can ask for. `revision` is the present one. */
  compact(compacted: number, revision: number): void {
    const all = new Set(this.#regions);
    for (const region of all) {
      if (region.place.since <= compacted) this.#before.delete(region);
      for (const older of this.#before.get(region) ?? []) all.add(older);
      region.compact(compacted);
    }
    for (const few of this.#findSmall()) this.#renew(few, revision);
  }

  #at(revision: number, regions: readonly Region[]): readonly Region[] {
    if (regions.every(({ place }) => place.since <= revision)) return regions;
    const older = regions.flatMap((region) =>
      region.place.since <= revision ? region : (this.#before.get(region) ?? []),
    );
    return this.#at(revision, [...new Set(older)]);
  }

  /** New stores take the place of some neighbours. The old ones keep the past. */
  #renew(old: readonly Region[], revision: number): void {
    const { start } = old[0]!.place;
    const { end } = old.at(-1)!.place;
    const kvs = old.flatMap((region) => region.range(revision, start || fromKey, end ?? fromKey));
    const renewed = this.#fill({ start, end, since: revision }, kvs);
    for (const region of renewed) this.#before.set(region, old);
    this.#regions.splice(this.#indexOf(start), old.length, ...renewed);
  }

  /** New regions, half full. */
  #fill({ start, end, since }: Region['place'], kvs: readonly KeyValue[]): Region[] {
    const { newStore, mostVersions } = this.#settings;
    const most = Math.ceil(mostVersions / 2);
    const count = Math.max(1, Math.ceil(kvs.length / most));
    const startOf = (i: number) => (i === 0 ? start : i === count ? end : kvs[i * most]!.key);
    return Array.from({ length: count }, (_, i) => {
      const place = { start: startOf(i)!, end: startOf(i + 1), since };
      return new Region(newStore(), place, kvs.slice(i * most, (i + 1) * most));
    });
  }

  /** Neighbours whose keys have room in one region. */
  #findSmall(): Region[][] {
    const groups: Region[][] = [];
    let room = -1;
    for (const region of this.#regions) {
      if (region.keyCount > room) {
        groups.push([]);
        room = this.#settings.mostVersions / 2;
      }
      groups.at(-1)!.push(region);
      room -= region.keyCount;
    }
    return groups.filter(({ length }) => length > 1);
  }

  /** The place of the region to which a key belongs. */
  #indexOf(key: string): number {
    let [low, high] = [0, this.#regions.length];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (compareBytes(this.#regions[middle]!.place.start, key) <= 0) low = middle;
      else high = middle;
    }
    return low;
  }
}
