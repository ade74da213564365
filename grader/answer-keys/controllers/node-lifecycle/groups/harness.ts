import { type Assertion, expect } from 'vitest';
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
  expectTaintedCount(
    world,
    ['n1', 'n2'],
    'Rules 13 and 16: Neither n1 nor n2 is ready, and there has been one turn',
  ).toBe(1);
  return world.tainted('n1').length > 0 ? 'n2' : 'n1';
}

/** Starts an assertion about a node's taints. */
export function expectTaints(world: World, name: string, note: string): Assertion {
  return expect(world.taints(name), `${note}. Compared: the taints of ${name}, sorted`);
}

/** Starts an assertion about which of these nodes have a NoExecute taint. */
export function expectTainted(world: World, names: readonly string[], note: string): Assertion {
  return expect(
    world.tainted(...names),
    `${note}. Compared: which nodes in [${names.join(', ')}] have an eviction taint`,
  );
}

/** Like `expectTainted`, for nodes that may get their turns in any order. */
export function expectTaintedCount(
  world: World,
  names: readonly string[],
  note: string,
): Assertion {
  return expect(
    world.tainted(...names).length,
    `${note}. Compared: how many nodes in [${names.join(', ')}] have an eviction taint`,
  );
}
