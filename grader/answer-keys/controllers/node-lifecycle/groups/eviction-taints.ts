import { expect, it } from 'vitest';
import { notReady, taint, unreachable } from '../objects.ts';
import { findWaiting, newWorld, three } from './set-up.ts';

/** Who should have an eviction taint, and who should not (rules 13 to 16). */
export function evictionTaints(): void {
  it('taints a silent node and leaves the others alone', () => {
    const world = three();
    world.join({}, 'n4');
    world.beat('True', 'n2', 'n3');
    world.monitor(50);
    expect(world.taints('n1'), 'Rule 13: after 50 s').toEqual([]);
    world.monitor(51);
    expect(world.taints('n1'), 'Rules 13 and 16: after 51 s').toEqual(['unreachable:NoExecute']);
    expect(world.tainted('n2', 'n3', 'n4'), 'Rule 15: n4 has no Ready yet').toEqual([]);
  });

  it('taints one node every 10 seconds', () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4');
    world.monitor(0);
    world.beat('False', 'n1', 'n2');
    for (const [seconds, count] of [
      [20, 1],
      [29, 1],
      [30, 2],
    ] as const) {
      world.monitor(seconds);
      expect(world.tainted('n1', 'n2'), `Rule 16: at ${seconds} s`).toHaveLength(count);
    }
  });

  it('swaps unreachable and not-ready immediately, without using a turn', () => {
    const world = three();
    world.beat('False', 'n1');
    world.monitor(10);
    world.beat('True', 'n2', 'n3');
    world.monitor(55);
    expect({ tainted: world.tainted('n1', 'n2', 'n3'), taints: world.taints('n1') }).toEqual({
      tainted: ['n1'],
      taints: ['not-ready:NoExecute'],
    });
    world.beat('False', 'n2');
    world.monitor(61);
    expect(world.taints('n1'), 'Rule 13: n1 is now silent').toEqual(['unreachable:NoExecute']);
    expect(world.taints('n2'), 'Rule 16: the turn goes to n2').toEqual(['not-ready:NoExecute']);
  });

  it('immediately removes the eviction taint, and no other, from a node that recovers', () => {
    const world = three({ taints: [taint('gpu'), taint(notReady, 'NoSchedule')] });
    world.beat('True', 'n2', 'n3');
    world.monitor(55);
    world.beat('True', 'n1');
    world.monitor(56);
    expect(world.taints('n1'), 'Rule 14').toEqual(['gpu:NoExecute', 'not-ready:NoSchedule']);
  });

  it('keeps the taint on a node with no Ready condition', () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1');
    world.join({ taints: [taint(notReady), taint(unreachable)] }, 'n2');
    world.monitor(0);
    expect(world.taints('n2'), 'Rule 15').toEqual(['not-ready:NoExecute', 'unreachable:NoExecute']);
  });

  it('dequeues a node that loses its Ready condition', () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4', 'n5', 'n6');
    world.monitor(0);
    world.beat('False', 'n1', 'n2');
    world.monitor(5);
    const waits = findWaiting(world);
    world.cluster.server.updateStatus('nodes', { metadata: { name: waits }, status: {} });
    world.monitor(10);
    world.beat('False', 'n3');
    world.monitor(15);
    expect(
      world.tainted('n3'),
      `Rule 15: ${waits} was waiting and has no Ready at 10 s, and n3 is not ready at 15 s. The taint on n3 at 15 s`,
    ).toEqual(['n3']);
  });

  it('dequeues a waiting node that someone else taints', () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4', 'n5', 'n6');
    world.monitor(0);
    world.beat('False', 'n1', 'n2');
    world.monitor(5);
    const waits = findWaiting(world);
    world.taint(waits, taint(notReady));
    world.monitor(10);
    world.beat('False', 'n3');
    world.monitor(15);
    expect(
      world.tainted('n3'),
      `Rule 13: ${waits} was waiting and has a taint at 10 s, and n3 is not ready at 15 s. The taint on n3 at 15 s`,
    ).toEqual(['n3']);
  });

  it("doesn't taint a node that recovers before its turn", () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1', 'n2', 'n3');
    world.monitor(0);
    world.beat('False', 'n1', 'n2');
    world.monitor(5);
    const waits = findWaiting(world);
    world.beat('True', waits);
    world.monitor(20);
    expect(world.tainted(waits), 'Rule 14').toEqual([]);
    world.beat('False', 'n3');
    world.monitor(21);
    expect(
      world.tainted('n3'),
      `Rule 14: ${waits} was waiting and recovered at 20 s, and n3 is not ready at 21 s. The taint on n3 at 21 s`,
    ).toEqual(['n3']);
  });

  it('adds no taints and removes existing ones when no node is ready', () => {
    const world = three();
    world.beat('False', 'n1');
    world.monitor(10);
    expect(world.tainted('n1'), 'Rule 16').toEqual(['n1']);
    world.monitor(70);
    expect(world.ready('n2'), 'Rule 4').toBe('Unknown');
    expect(
      world.tainted('n1', 'n2', 'n3'),
      'Rule 14: n1 has had its taint since 10 s, and no node is ready at 70 s',
    ).toEqual([]);
    world.beat('True', 'n3');
    world.monitor(80);
    expect(world.tainted('n1', 'n2', 'n3'), 'Rules 11 and 14: the wait starts over').toEqual([]);
    world.monitor(90);
    expect(world.tainted('n1', 'n2', 'n3'), 'Rule 16').toHaveLength(1);
  });

  it('also untaints a node with no Ready condition when no node is ready', () => {
    const world = newWorld();
    world.join({ ready: 'False' }, 'n1');
    world.join({ taints: [taint(notReady)] }, 'n2');
    world.monitor(0);
    expect(world.tainted('n1', 'n2'), 'Rule 14: this applies to all nodes').toEqual([]);
  });

  it("doesn't take an excluded ready node as proof of being connected", () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1', 'n2');
    world.join({ ready: 'True', excluded: true }, 'm');
    world.monitor(0);
    world.beat('False', 'n1');
    world.monitor(10);
    expect(world.tainted('n1', 'n2', 'm'), 'Rule 16').toEqual(['n1']);
    world.beat('False', 'n2');
    world.monitor(30);
    expect(world.tainted('n1', 'n2', 'm'), 'Rules 7 and 14: only m is ready').toEqual([]);
  });

  it('taints an excluded node like any other', () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1');
    world.join({ ready: 'True', excluded: true }, 'm');
    world.monitor(0);
    world.beat('False', 'm');
    world.monitor(10);
    expect(world.tainted('n1', 'm'), 'Rules 7 and 13').toEqual(['m']);
  });

  it('hands out turns in a zone where every node is excluded', () => {
    const world = newWorld();
    world.join({ ready: 'True', zone: 'a' }, 'a1');
    world.join({ ready: 'True', zone: 'b', excluded: true }, 'b1');
    world.monitor(0);
    world.beat('False', 'b1');
    world.monitor(10);
    expect(world.tainted('a1', 'b1'), 'Rule 16: check every queue').toEqual(['b1']);
  });
}
