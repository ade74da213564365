import { seededRandom } from 'course/kit';
import { msg, type Simulation } from '#simulation';
import { StoreWorld } from './simulation/store-world.ts';

/**
 * Shows revisions and watchers on a timeline while clients write and compaction discards history.
 */
export const simulation: Simulation<typeof import('#exercise/etcd/mvcc-store')> = {
  title: msg('Revisions on a timeline'),
  about: msg(
    'Three clients write to one store while watchers follow the changes. Every so often, the store is compacted. Try writing something, reading an old revision, or disconnecting a watcher and compacting the store before it reconnects.',
  ),
  begin: ({ MvccStore }, seed) => new StoreWorld(new MvccStore(), seededRandom(seed)),
};
