import { type MultiVersionStore, seededRandom } from 'course/kit';
import type { Simulation } from '#simulation';
import { StoreWorld } from './simulation/store-world.ts';

/** What the exercise's file exports, as far as this simulation needs it. */
interface StorePart {
  readonly MvccStore: new () => MultiVersionStore;
}

/** Revisions and watchers on a timeline: clients write, watchers follow, compaction forgets. */
export const simulation: Simulation<StorePart> = {
  title: 'Revisions on a timeline',
  about:
    'Three clients write to one store while watchers follow the changes. Every so often, the store is compacted. Try writing something, reading an old revision, or disconnecting a watcher and compacting the store before it reconnects.',
  begin: ({ MvccStore }, seed) => new StoreWorld(new MvccStore(), seededRandom(seed)),
};
