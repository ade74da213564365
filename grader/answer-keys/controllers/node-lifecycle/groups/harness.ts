import { expect } from 'vitest';
import {
  NodeLifecycleController,
  TaintEvictionController,
} from '#exercise/controllers/node-lifecycle';
import type { NodeOptions } from '../objects.ts';
import { type ControllerUsage, World } from '../world.ts';

/** Creates a simulated cluster that runs the learner's controllers, starting at second 0. */
export const createWorld = (usage: ControllerUsage = 'only monitor') =>
  new World({ NodeLifecycleController, TaintEvictionController }, usage);

/** Creates a cluster with three ready nodes that `monitor` has just observed. */
export function createThreeNodes(options: NodeOptions = {}): World {
  const world = createWorld();
  world.addNodes({ ready: 'True', ...options }, 'n1', 'n2', 'n3');
  world.monitor(0);
  return world;
}

/**
 * Checks that exactly one of the unready nodes n1 and n2 is tainted, and returns the other's name.
 */
export function findWaitingNode(world: World): string {
  const tainted = world.tainted('n1', 'n2');
  expect(
    tainted,
    'Rules 13 and 16: n1 and n2 are not ready, and there was one turn. The tainted nodes',
  ).toHaveLength(1);
  return tainted[0] === 'n1' ? 'n2' : 'n1';
}
