import { expect, it } from 'vitest';
import { notReady, taint, unreachable } from '../objects.ts';
import { findWaiting, newWorld, three } from './set-up.ts';

/** Who should have an eviction taint, and who should not (rules 13 to 16). */
export function evictionTaints(): void {
  it('a silent node gets the taint, the others do not', () => {
    const world = three();
    world.join({}, 'n4');
    world.beat('True', 'n2', 'n3');
    world.monitor(50);
    expect(world.taints('n1'), 'rule 13: after 50 s').toEqual([]);
    world.monitor(51);
    expect(world.taints('n1'), 'rules 13 and 16: after 51 s').toEqual(['unreachable:NoExecute']);
    expect(world.tainted('n2', 'n3', 'n4'), 'rule 15: n4 has no Ready yet').toEqual([]);
  });

  it('one node in 10 seconds gets the taint', () => {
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
      expect(world.tainted('n1', 'n2'), `rule 16: at ${seconds} s`).toHaveLength(count);
    }
  });

  it('unreachable and not-ready are exchanged at once, without a turn', () => {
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
    expect(world.taints('n1'), 'rule 13: n1 is silent now').toEqual(['unreachable:NoExecute']);
    expect(world.taints('n2'), 'rule 16: the turn is there for n2').toEqual([
      'not-ready:NoExecute',
    ]);
  });

  it('a node that is back loses the taint at once, and only that', () => {
    const world = three({ taints: [taint('gpu'), taint(notReady, 'NoSchedule')] });
    world.beat('True', 'n2', 'n3');
    world.monitor(55);
    world.beat('True', 'n1');
    world.monitor(56);
    expect(world.taints('n1'), 'rule 14').toEqual(['gpu:NoExecute', 'not-ready:NoSchedule']);
  });

  it('a node that has a taint and no condition Ready keeps it', () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1');
    world.join({ taints: [taint(notReady), taint(unreachable)] }, 'n2');
    world.monitor(0);
    expect(world.taints('n2'), 'rule 15').toEqual(['not-ready:NoExecute', 'unreachable:NoExecute']);
  });

  it('a node that loses its condition Ready waits no more', () => {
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
      `rule 15: ${waits} waited and has no Ready at 10 s, n3 is not ready at 15 s, its taint at 15 s`,
    ).toEqual(['n3']);
  });

  it('a node that waits and is given the taint by somebody else waits no more', () => {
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
      `rule 13: ${waits} waited and has a taint at 10 s, n3 is not ready at 15 s, its taint at 15 s`,
    ).toEqual(['n3']);
  });

  it('a node that is back before its turn gets no taint', () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1', 'n2', 'n3');
    world.monitor(0);
    world.beat('False', 'n1', 'n2');
    world.monitor(5);
    const waits = findWaiting(world);
    world.beat('True', waits);
    world.monitor(20);
    expect(world.tainted(waits), 'rule 14').toEqual([]);
    world.beat('False', 'n3');
    world.monitor(21);
    expect(
      world.tainted('n3'),
      `rule 14: ${waits} waited and was back at 20 s, n3 is not ready at 21 s, its taint at 21 s`,
    ).toEqual(['n3']);
  });

  it('nobody is ready: no taints, and those that are there go', () => {
    const world = three();
    world.beat('False', 'n1');
    world.monitor(10);
    expect(world.tainted('n1'), 'rule 16').toEqual(['n1']);
    world.monitor(70);
    expect(world.ready('n2'), 'rule 4').toBe('Unknown');
    expect(
      world.tainted('n1', 'n2', 'n3'),
      'rule 14: n1 has had its taint since 10 s, nobody is ready at 70 s',
    ).toEqual([]);
    world.beat('True', 'n3');
    world.monitor(80);
    expect(world.tainted('n1', 'n2', 'n3'), 'rules 11 and 14: a full wait').toEqual([]);
    world.monitor(90);
    expect(world.tainted('n1', 'n2', 'n3'), 'rule 16').toHaveLength(1);
  });

  it('nobody is ready: a node without the condition Ready loses its taint, too', () => {
    const world = newWorld();
    world.join({ ready: 'False' }, 'n1');
    world.join({ taints: [taint(notReady)] }, 'n2');
    world.monitor(0);
    expect(world.tainted('n1', 'n2'), 'rule 14: do this with all nodes').toEqual([]);
  });

  it('a ready node that is excluded does not prove that we are connected', () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1', 'n2');
    world.join({ ready: 'True', excluded: true }, 'm');
    world.monitor(0);
    world.beat('False', 'n1');
    world.monitor(10);
    expect(world.tainted('n1', 'n2', 'm'), 'rule 16').toEqual(['n1']);
    world.beat('False', 'n2');
    world.monitor(30);
    expect(world.tainted('n1', 'n2', 'm'), 'rules 7 and 14: only m is ready').toEqual([]);
  });

  it('a node that is excluded gets its taint like any other', () => {
    const world = newWorld();
    world.join({ ready: 'True' }, 'n1');
    world.join({ ready: 'True', excluded: true }, 'm');
    world.monitor(0);
    world.beat('False', 'm');
    world.monitor(10);
    expect(world.tainted('n1', 'm'), 'rules 7 and 13').toEqual(['m']);
  });

  it('a zone in which all nodes are excluded has turns, too', () => {
    const world = newWorld();
    world.join({ ready: 'True', zone: 'a' }, 'a1');
    world.join({ ready: 'True', zone: 'b', excluded: true }, 'b1');
    world.monitor(0);
    world.beat('False', 'b1');
    world.monitor(10);
    expect(world.tainted('a1', 'b1'), 'rule 16: ask each queue').toEqual(['b1']);
  });
}
