import { expect, it } from 'vitest';
import { defaultTolerations, notReady, timeAt, toleration, unreachable } from '../objects.ts';
import type { World } from '../world.ts';
import { createWorld, expectTainted, expectTaints } from './harness.ts';

/** Runs end-to-end scenarios with the node lifecycle and taint eviction controllers. */
export function testScenarios(): void {
  /**
   * Runs both controllers. At each of the given times, renews the Leases of the `alive` nodes and
   * calls `monitor`.
   */
  function runUntil(world: World, alive: readonly string[], ...seconds: number[]): void {
    for (const second of seconds) {
      world.cluster.run(
        timeAt(second) - world.cluster.clock.now(),
        world.lifecycle,
        world.eviction,
      );
      world.renewLeases(second, ...alive);
      world.monitor();
      world.cluster.settle(world.lifecycle, world.eviction);
    }
  }

  function createCluster(): World {
    const world = createWorld('all');
    world.addNodes({ ready: 'True' }, 'n1', 'n2');
    world.addPod('web', 'n1', defaultTolerations);
    world.addPod('agent', 'n1', [toleration(unreachable), toleration(notReady)]);
    world.renewLeases(0, 'n1', 'n2');
    runUntil(world, ['n1', 'n2'], 5);
    return world;
  }

  it('scenario: a node goes silent, and its evictable Pod is deleted five minutes after the taint', () => {
    const world = createCluster();
    runUntil(world, ['n2'], 30, 55, 60);
    expectTaints(world, 'n1', 'Rules 13 and 16: The last heartbeat of n1 was at 5 s').toEqual([
      'unreachable:NoExecute',
      'unreachable:NoSchedule',
    ]);
    expect(
      world.podReady('web'),
      'Rule 4: The Pod web is on n1, whose last heartbeat was at 5 s. Compared: the Ready status of web',
    ).toEqual('False');
    expect(
      world.pods(),
      "Rule 13: The node n1 is due its taint at 60 s, and web tolerates it for 300 s. It is now 60 s. Compared: the Pods that haven't been evicted",
    ).toEqual(['agent', 'web']);
    runUntil(world, ['n2'], 100, 150, 200, 250, 300, 350);
    world.cluster.run(9_999, world.lifecycle, world.eviction);
    expect(
      world.pods(),
      "Rule 13: The node n1 is due its taint at 60 s, and web tolerates it for 300 s. It is now 359.999 s. Compared: the Pods that haven't been evicted",
    ).toEqual(['agent', 'web']);
    world.cluster.run(1, world.lifecycle, world.eviction);
    expect(
      world.pods(),
      "Rule 13: The node n1 is due its taint at 60 s, and web tolerates it for 300 s. It is now 360 s. Compared: the Pods that haven't been evicted",
    ).toEqual(['agent']);
  });

  it('scenario: a node recovers in time and loses nothing but traffic', () => {
    const world = createCluster();
    runUntil(world, ['n2'], 30, 60, 100, 150, 200, 250, 300, 350);
    world.postStatus('True', 'n1');
    runUntil(world, ['n1', 'n2'], 355);
    expectTaints(world, 'n1', 'Rule 14: The node n1 reports ready again at 355 s').toEqual([]);
    expect(
      world.ready('n1'),
      'Rule 1: The node n1 sends a heartbeat at 355 s. Compared: the Ready status of n1',
    ).toEqual('True');
    world.cluster.run(10_000, world.lifecycle, world.eviction);
    expect(
      world.pods(),
      "Rule 14: The node n1 recovered at 355 s, before the eviction of web was due at 360 s. Compared: the Pods that haven't been evicted",
    ).toEqual(['agent', 'web']);
  });

  it('scenario: no node can reach the apiserver, and no Pods are evicted', () => {
    const world = createCluster();
    runUntil(world, [], 60, 100, 200, 400);
    expect(
      world.ready('n1'),
      'Rule 4: The last heartbeats were at 5 s. Compared: the Ready status of n1',
    ).toEqual('Unknown');
    expect(
      world.ready('n2'),
      'Rule 4: The last heartbeats were at 5 s. Compared: the Ready status of n2',
    ).toEqual('Unknown');
    expectTainted(
      world,
      ['n1', 'n2'],
      "Rule 14: No node has been ready since 60 s, so you're cut off",
    ).toEqual([]);
    expect(
      world.pods(),
      "Rule 14: No node has been ready since 60 s, so you're cut off. Compared: the Pods that haven't been evicted",
    ).toEqual(['agent', 'web']);
  });
}
