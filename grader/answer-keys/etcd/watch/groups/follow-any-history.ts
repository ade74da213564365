import fc from 'fast-check';
import { it } from 'vitest';
import { WatchHub } from '#exercise/etcd/watch';
import { histories } from '../histories.ts';
import { live } from '../live.ts';
import { StoreWindow } from '../store-window.ts';
import { World } from '../world.ts';

export function checkAnyHistory(): void {
  it('matches a simple model for every watcher in random histories', () => {
    const property = fc.property(histories, (history) => {
      const world = new World();
      history.begin(world.done);
      const hub = new WatchHub(new StoreWindow(world.store));
      for (const day of history.days) live(day, world, hub);
    });
    fc.assert(property, { numRuns: 7 });
  });
}
