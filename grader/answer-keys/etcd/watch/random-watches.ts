import { compareBytes, fromKey, seededRandom, type WatchOptions } from 'course/kit';
import type { MvccStore } from '#reference/etcd/mvcc-store';

/** A watcher action that happens between two store calls. */
export type WatchStep =
  | { readonly step: 'watch'; readonly key: string; readonly options: WatchOptions }
  /** `which` indexes the open watchers, in the order they were opened. */
  | { readonly step: 'cancel'; readonly which: number }
  | { readonly step: 'drain' };

/** Each watcher holds one of the few available connections. */
const maxOpenWatchers = 5;
const keys = ['\0', 'B', 'a', 'a/', 'a/b', 'a0', 'aa', 'b', 'z', 'é', 'Ａ', '😀'];

/**
 * Generates seeded random watcher actions.
 *
 * Not covered, because etcd has a quirk or the exercise leaves the behavior unspecified:
 * - Starting at exactly the compacted revision, where 3.4.23 may lose a deletion.
 * - A range whose end isn't after its start, which etcd rejects.
 * - An empty key, which etcd treats as the lowest key.
 * - A compaction that overtakes a watcher. Whether etcd's watchers lag depends on its timers, so
 *   all watchers drain before each compaction.
 */
export class RandomWatches {
  private readonly random;

  constructor(
    seed: number,
    private readonly store: MvccStore,
  ) {
    this.random = seededRandom(seed);
  }

  /** Returns the next action, or most of the time undefined. */
  next(openCount: number): WatchStep | undefined {
    const roll = this.random.intn(100);
    if (roll < 4) return { step: 'drain' };
    if (roll < 6 && openCount > 0) return { step: 'cancel', which: this.random.intn(openCount) };
    if (roll < 14 && openCount < maxOpenWatchers) return this.watch();
    return undefined;
  }

  private watch(): WatchStep {
    const key = this.pick(keys);
    const ends = [fromKey, ...keys.filter((end) => end !== fromKey && compareBytes(end, key) > 0)];
    return {
      step: 'watch',
      key,
      options: {
        ...(this.random.intn(3) > 0 && { rangeEnd: this.pick(ends) }),
        ...(this.random.intn(3) > 0 && { startRevision: this.pickStartRevision() }),
        ...(this.random.intn(2) > 0 && { prevKv: true }),
        ...(this.random.intn(3) === 0 && {
          filters: this.pick([['noput'], ['nodelete'], ['noput', 'nodelete'], []] as const),
        }),
      },
    };
  }

  /** Picks a start revision that's compacted, in the past, around the present or in the future. */
  private pickStartRevision(): number {
    const { revision, compactRevision } = this.store;
    const start = this.pick([
      Math.max(1, compactRevision - this.random.intn(5)),
      compactRevision + 1 + this.random.intn(revision - compactRevision + 1),
      revision + this.random.intn(3),
      revision + 1 + this.random.intn(20),
    ]);
    return start === compactRevision ? compactRevision + 1 : start;
  }

  private pick<T>(items: readonly T[]): T {
    return items[this.random.intn(items.length)] as T;
  }
}
