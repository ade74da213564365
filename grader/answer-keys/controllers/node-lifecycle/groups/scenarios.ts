import { expect, it } from 'vitest';
import { defaultTolerations, notReady, timeAt, toleration, unreachable } from '../objects.ts';
import type { World } from '../world.ts';
import { createWorld } from './harness.ts';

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
    expect(world.taints('n1'), 'at 60 s').toEqual([
      'unreachable:NoExecute',
      'unreachable:NoSchedule',
    ]);
    expect({ readyOfWeb: world.podReady('web'), pods: world.pods() }, 'at 60 s').toEqual({
      readyOfWeb: 'False',
      pods: ['agent', 'web'],
    });
    runUntil(world, ['n2'], 100, 150, 200, 250, 300, 350);
    world.cluster.run(9_999, world.lifecycle, world.eviction);
    expect(world.pods(), 'a millisecond before 360 s').toEqual(['agent', 'web']);
    world.cluster.run(1, world.lifecycle, world.eviction);
    expect(world.pods(), 'at 360 s').toEqual(['agent']);
  });

  it('scenario: a node recovers in time and loses nothing but traffic', () => {
    const world = createCluster();
    runUntil(world, ['n2'], 30, 60, 100, 150, 200, 250, 300, 350);
    world.postStatus('True', 'n1');
    runUntil(world, ['n1', 'n2'], 355);
    expect({ taints: world.taints('n1'), readyOfN1: world.ready('n1') }, 'at 355 s').toEqual({
      taints: [],
      readyOfN1: 'True',
    });
    world.cluster.run(10_000, world.lifecycle, world.eviction);
    expect(world.pods(), 'at 365 s').toEqual(['agent', 'web']);
  });

  it('scenario: no node can reach the apiserver, and no Pods are evicted', () => {
    const world = createCluster();
    runUntil(world, [], 60, 100, 200, 400);
    expect({ readyOfN1: world.ready('n1'), readyOfN2: world.ready('n2') }, 'at 400 s').toEqual({
      readyOfN1: 'Unknown',
      readyOfN2: 'Unknown',
    });
    expect({ tainted: world.tainted('n1', 'n2'), pods: world.pods() }, 'at 400 s').toEqual({
      tainted: [],
      pods: ['agent', 'web'],
    });
  });
}
