import { expect } from 'vitest';
import {
  NodeLifecycleController,
  TaintEvictionController,
} from '#exercise/controllers/node-lifecycle';
import type { NodeFacts } from '../objects.ts';
import { type Calls, World } from '../world.ts';

/** A cluster with the learner's controllers, at second 0. */
export const newWorld = (calls: Calls = 'only monitor') =>
  new World({ NodeLifecycleController, TaintEvictionController }, calls);

/** Three nodes that have just told that they are ready, and were seen by monitor. */
export function three(facts: NodeFacts = {}): World {
  const world = newWorld();
  world.join({ ready: 'True', ...facts }, 'n1', 'n2', 'n3');
  world.monitor(0);
  return world;
}

/** Of n1 and n2, which are not ready, one had its turn: the name of the other one. */
export function findWaiting(world: World): string {
  const tainted = world.tainted('n1', 'n2');
  expect(
    tainted,
    'Rules 13 and 16: n1 and n2 are not ready, and there was one turn. The tainted nodes',
  ).toHaveLength(1);
  return tainted[0] === 'n1' ? 'n2' : 'n1';
}
