import { expect, it } from 'vitest';
import { notReady, taint } from '../objects.ts';
import { catchError, serverError } from '../world.ts';
import { createThreeNodes, createWorld } from './harness.ts';

/**
 * Tests the order and rate at which nodes get their NoExecute taint (rules 12 and 16 of the
 * exercise's brief). Unhealthy nodes wait in their zone's queue, which normally gets one turn to
 * taint a node every 10 seconds.
 *
 * `world.postStatus` sets the nodes' Ready condition as their kubelets would, and
 * `world.monitor(15)` runs the controller's health check at second 15.
 */
export function testTaintOrder(): void {
  it('taints the node that has waited longest first', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7');
    world.monitor(0);
    for (const [seconds, name] of [
      [5, 'n2'],
      [6, 'n3'],
      [7, 'n1'],
    ] as const) {
      world.postStatus('False', name);
      world.monitor(seconds);
    }
    world.monitor(15);
    expect(
      world.tainted('n1', 'n2', 'n3'),
      'Rules 8 and 12: n2, n3 and n1 stopped being ready at 5, 6 and 7 s. The tainted nodes at 15 s',
    ).toEqual(['n2', 'n3']);
  });

  it('makes a node that is cordoned or has other taints wait its turn like any other', () => {
    const world = createWorld();
    const taints = [taint('gpu'), taint(notReady, 'NoSchedule')];
    world.addNodes({ ready: 'False', taints, unschedulable: true }, 'n1', 'n2');
    world.addNodes({ ready: 'True' }, 'n3');
    const findEvicted = () =>
      ['n1', 'n2'].filter((name) => world.taints(name).includes('not-ready:NoExecute'));
    const message = 'Rules 13 and 16: n1 and n2 are cordoned. The nodes with an eviction taint';
    world.monitor(0);
    expect(findEvicted(), `${message} at 0 s`).toHaveLength(1);
    world.monitor(10);
    expect(findEvicted(), `${message} at 10 s`).toHaveLength(2);
  });

  it('distinguishes node names that share a prefix or suffix', () => {
    const world = createWorld();
    const names = ['n', 'n10', 'my-n1', 'n1'];
    world.addNodes({ ready: 'True' }, ...names, 'm1', 'm2', 'm3', 'm4');
    world.monitor(0);
    for (const [seconds, name] of [
      [5, 'n1'],
      [15, 'n10'],
    ] as const) {
      world.postStatus('False', name);
      world.monitor(seconds);
      const expected = seconds === 5 ? ['n1'] : ['n10', 'n1'];
      expect(world.tainted(...names), `Rule 16: ${name} is not ready at ${seconds} s`).toEqual(
        expected,
      );
    }
  });

  it('gives each zone its own turns', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True', zone: 'a' }, 'a1', 'a2');
    world.addNodes({ ready: 'True', zone: 'b' }, 'b1', 'b2');
    world.monitor(0);
    world.postStatus('False', 'a1', 'b1');
    world.monitor(5);
    expect(world.tainted('a1', 'b1'), 'Rule 12: a1 and b1 are not ready').toEqual(['a1', 'b1']);
  });

  it("taints no nodes when more than half of a small zone isn't ready", () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4');
    world.monitor(0);
    world.postStatus('False', 'n1', 'n2', 'n3');
    world.monitor(5);
    world.monitor(45);
    expect(
      world.tainted('n1', 'n2', 'n3'),
      'Rule 12: three of four are not ready, so the rate is 0',
    ).toEqual([]);
    world.postStatus('True', 'n1', 'n4');
    world.monitor(46);
    world.monitor(55);
    expect(world.tainted('n2', 'n3'), 'Rules 11 and 12: the wait starts over').toEqual([]);
    world.monitor(56);
    expect(world.tainted('n2', 'n3'), 'Rule 12: two of four is normal').toHaveLength(1);
  });

  it('gives each zone its own rate', () => {
    const world = createWorld();
    const zones = { a: ['a1', 'a2', 'a3', 'a4'], b: ['b1', 'b2'], c: ['c1', 'c2', 'c3', 'c4'] };
    for (const [zone, names] of Object.entries(zones))
      world.addNodes({ ready: 'True', zone }, ...names);
    world.monitor(0);
    const unready = ['a1', 'a2', 'a3', 'b1', 'c1', 'c2', 'c3'];
    world.postStatus('False', ...unready);
    world.monitor(5);
    expect(
      world.tainted(...unready),
      'Rule 12: three of four are not ready in zones a and c (rate 0), and one of two in zone b',
    ).toEqual(['b1']);
  });

  it("keeps existing taints when a zone's rate drops", () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4');
    world.monitor(0);
    world.postStatus('False', 'n1');
    world.monitor(5);
    world.postStatus('False', 'n2', 'n3');
    world.monitor(10);
    expect(
      world.tainted('n1', 'n2', 'n3'),
      'Rules 12 and 13: n1 is tainted at 5 s. At 10 s, n2 and n3 are not ready either, but n4 is',
    ).toEqual(['n1']);
  });

  it('evicts a zone that is completely down if another zone is up', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True', zone: 'a' }, 'a1', 'a2', 'a3');
    world.addNodes({ ready: 'True', zone: 'b' }, 'b1');
    world.monitor(0);
    world.postStatus('False', 'a1', 'a2', 'a3');
    world.monitor(5);
    expect(world.tainted('a1', 'a2', 'a3'), 'Rule 12: zone a is down, b1 is ready').toHaveLength(1);
  });

  it('retries a rejected taint on the next turn', () => {
    const world = createThreeNodes();
    world.postStatus('False', 'n1');
    for (const verb of ['update', 'patch'] as const)
      world.cluster.fail({ verb, resource: 'nodes', error: serverError });
    expect(
      catchError(() => world.monitor(5)),
      'Rule 16',
    ).toBeUndefined();
    world.cluster.heal();
    world.monitor(15);
    expect(world.tainted('n1'), 'Rule 16').toEqual(['n1']);
  });
}
