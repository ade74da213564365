import { expect, it } from 'vitest';
import { notReady, taint } from '../objects.ts';
import { catchError, serverError } from '../world.ts';
import { createThreeNodes, createWorld, expectTainted, expectTaintedCount } from './harness.ts';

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
    expectTainted(
      world,
      ['n1', 'n2', 'n3'],
      'Rules 13 and 8: The nodes n2, n3 and n1 start waiting in that order, and the turns are at 5 s and 15 s',
    ).toEqual(['n2', 'n3']);
  });

  it('makes a node that is cordoned or has other taints wait its turn like any other', () => {
    const world = createWorld();
    const taints = [taint('gpu'), taint(notReady, 'NoSchedule')];
    world.addNodes({ ready: 'False', taints, unschedulable: true }, 'n1', 'n2');
    world.addNodes({ ready: 'True' }, 'n3');
    const findEvicted = () =>
      ['n1', 'n2'].filter((name) => world.taints(name).includes('not-ready:NoExecute'));
    world.monitor(0);
    expect(
      findEvicted().length,
      'Rule 13: The cordoned n1 and n2 start with other taints, but no eviction taint. Both wait, and there is one turn. Compared: the number of nodes with not-ready:NoExecute',
    ).toBe(1);
    world.monitor(10);
    expect(
      findEvicted().length,
      'Rules 13 and 16: The cordoned n1 and n2 get the turns at 0 s and 10 s. Compared: the number of nodes with not-ready:NoExecute',
    ).toBe(2);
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
      expectTainted(world, names, `Rule 16: The turn at ${seconds} s goes to ${name}`).toEqual(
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
    expectTainted(
      world,
      ['a1', 'b1'],
      "Rules 13 and 16: The nodes a1 and b1 wait in different zones' queues, and each queue has a turn",
    ).toEqual(['a1', 'b1']);
  });

  it("taints no nodes when more than half of a small zone isn't ready", () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4');
    world.monitor(0);
    world.postStatus('False', 'n1', 'n2', 'n3');
    world.monitor(5);
    world.monitor(45);
    expectTainted(
      world,
      ['n1', 'n2', 'n3'],
      "Rule 12: From 5 s, 3 of the 4 nodes aren't ready, so the rate is 0",
    ).toEqual([]);
    world.postStatus('True', 'n1', 'n4');
    world.monitor(46);
    world.monitor(55);
    expectTainted(
      world,
      ['n2', 'n3'],
      'Rules 12 and 11: The rate changes from 0 to 0.1 at 46 s, so the next turn is at 56 s',
    ).toEqual([]);
    world.monitor(56);
    expectTaintedCount(
      world,
      ['n2', 'n3'],
      'Rule 12: The rate changes from 0 to 0.1 at 46 s, so there is one turn at 56 s',
    ).toBe(1);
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
    expectTainted(
      world,
      unready,
      "Rule 12: The rate is 0 in zones a and c, where 3 of 4 nodes aren't ready, and 0.1 in zone b",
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
    expectTainted(
      world,
      ['n1', 'n2', 'n3'],
      "Rules 13 and 14: The rate is 0 at 10 s, but n4 is ready, so you aren't cut off",
    ).toEqual(['n1']);
  });

  it('evicts a zone that is completely down if another zone is up', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True', zone: 'a' }, 'a1', 'a2', 'a3');
    world.addNodes({ ready: 'True', zone: 'b' }, 'b1');
    world.monitor(0);
    world.postStatus('False', 'a1', 'a2', 'a3');
    world.monitor(5);
    expectTaintedCount(
      world,
      ['a1', 'a2', 'a3'],
      "Rules 12 and 14: Since b1 is ready, you aren't cut off, and zone a has the rate 0.1",
    ).toBe(1);
  });

  it('retries a rejected taint on the next turn', () => {
    const world = createThreeNodes();
    world.postStatus('False', 'n1');
    for (const verb of ['update', 'patch'] as const)
      world.cluster.fail({ verb, resource: 'nodes', error: serverError });
    expect(
      catchError(() => world.monitor(5)),
      'Rule 16: The apiserver rejects the taint, which the provided writer handles. Compared: the error that monitor threw',
    ).toBeUndefined();
    world.cluster.heal();
    world.monitor(15);
    expectTainted(
      world,
      ['n1'],
      'Rules 13 and 16: The apiserver rejected writes at 5 s, so n1 waits again, and gets the turn at 15 s',
    ).toEqual(['n1']);
  });
}
