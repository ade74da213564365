import * as fc from 'fast-check';
import { it } from 'vitest';
import { WatchHub } from '#exercise/etcd/watch';
import { histories } from '../histories.ts';
import { runRound } from '../run-round.ts';
import { StoreView } from '../store-view.ts';
import { World } from '../world.ts';

export function testRandomHistories(): void {
  it('matches a simple model for every watcher in random histories', async () => {
    const property = fc.property(histories, (history) => {
      const world = new World();
      history.setLog(world.log);
      const hub = new WatchHub(new StoreView(world.store));
      for (const round of history.days) runRound(round, world, hub);
    });
    await fc.assert(property, { numRuns: 7 });
  });
}
