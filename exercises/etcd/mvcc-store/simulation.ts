import { type MultiVersionStore, seededRandom } from 'course/kit';
import { msg, type Simulation } from '#simulation';
import { StoreWorld } from './simulation/store-world.ts';

/** The exports of the exercise's module that this simulation uses. */
interface StorePart {
  readonly MvccStore: new () => MultiVersionStore;
}

/**
 * Shows revisions and watchers on a timeline while clients write and compaction discards history.
 */
export const simulation: Simulation<StorePart> = {
  title: msg('Revisions on a timeline'),
  about: msg(
    'Three clients write to one store while watchers follow the changes. Every so often, the store is compacted. Try writing something, reading an old revision, or disconnecting a watcher and compacting the store before it reconnects.',
  ),
  begin: ({ MvccStore }, seed) => new StoreWorld(new MvccStore(), seededRandom(seed)),
};
