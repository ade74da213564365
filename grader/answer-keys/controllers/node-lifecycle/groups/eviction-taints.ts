import { expect, it } from 'vitest';
import { notReady, taint, unreachable } from '../objects.ts';
import { createThreeNodes, createWorld, findWaitingNode } from './harness.ts';

/**
 * Tests which nodes get a NoExecute taint, and when it's removed (rules 13 to 16 of the exercise's
 * brief). Tainting is rate-limited: unhealthy nodes wait in their zone's queue, which normally gets
 * one turn to taint a node every 10 seconds.
 *
 * `world.postStatus` sets the nodes' Ready condition as their kubelets would, and
 * `world.monitor(50)` runs the controller's health check at second 50.
 */
export function testEvictionTaints(): void {
  it('taints a silent node and leaves the others alone', () => {
    const world = createThreeNodes();
    world.addNodes({}, 'n4');
    world.postStatus('True', 'n2', 'n3');
    world.monitor(50);
    expect(world.taints('n1'), 'Rule 13: after 50 s').toEqual([]);
    world.monitor(51);
    expect(world.taints('n1'), 'Rules 13 and 16: after 51 s').toEqual(['unreachable:NoExecute']);
    expect(world.tainted('n2', 'n3', 'n4'), 'Rule 15: n4 has no Ready yet').toEqual([]);
  });

  it('taints one node every 10 seconds', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4');
    world.monitor(0);
    world.postStatus('False', 'n1', 'n2');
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
    const world = createThreeNodes();
    world.postStatus('False', 'n1');
    world.monitor(10);
    world.postStatus('True', 'n2', 'n3');
    world.monitor(55);
    expect({ tainted: world.tainted('n1', 'n2', 'n3'), taints: world.taints('n1') }).toEqual({
      tainted: ['n1'],
      taints: ['not-ready:NoExecute'],
    });
    world.postStatus('False', 'n2');
    world.monitor(61);
    expect(world.taints('n1'), 'Rule 13: n1 is now silent').toEqual(['unreachable:NoExecute']);
    expect(world.taints('n2'), 'Rule 16: the turn goes to n2').toEqual(['not-ready:NoExecute']);
  });

  it('immediately removes the eviction taint, and no other, from a node that recovers', () => {
    const world = createThreeNodes({ taints: [taint('gpu'), taint(notReady, 'NoSchedule')] });
    world.postStatus('True', 'n2', 'n3');
    world.monitor(55);
    world.postStatus('True', 'n1');
    world.monitor(56);
    expect(world.taints('n1'), 'Rule 14').toEqual(['gpu:NoExecute', 'not-ready:NoSchedule']);
  });

  it('keeps the taint on a node with no Ready condition', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1');
    world.addNodes({ taints: [taint(notReady), taint(unreachable)] }, 'n2');
    world.monitor(0);
    expect(world.taints('n2'), 'Rule 15').toEqual(['not-ready:NoExecute', 'unreachable:NoExecute']);
  });

  it('dequeues a node that loses its Ready condition', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4', 'n5', 'n6');
    world.monitor(0);
    world.postStatus('False', 'n1', 'n2');
    world.monitor(5);
    const waitingNode = findWaitingNode(world);
    world.cluster.server.updateStatus('nodes', { metadata: { name: waitingNode }, status: {} });
    world.monitor(10);
    world.postStatus('False', 'n3');
    world.monitor(15);
    expect(
      world.tainted('n3'),
      `Rule 15: ${waitingNode} was waiting and has no Ready at 10 s, and n3 is not ready at 15 s. The taint on n3 at 15 s`,
    ).toEqual(['n3']);
  });

  it('dequeues a waiting node that someone else taints', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3', 'n4', 'n5', 'n6');
    world.monitor(0);
    world.postStatus('False', 'n1', 'n2');
    world.monitor(5);
    const waitingNode = findWaitingNode(world);
    world.setTaints(waitingNode, taint(notReady));
    world.monitor(10);
    world.postStatus('False', 'n3');
    world.monitor(15);
    expect(
      world.tainted('n3'),
      `Rule 13: ${waitingNode} was waiting and has a taint at 10 s, and n3 is not ready at 15 s. The taint on n3 at 15 s`,
    ).toEqual(['n3']);
  });

  it("doesn't taint a node that recovers before its turn", () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2', 'n3');
    world.monitor(0);
    world.postStatus('False', 'n1', 'n2');
    world.monitor(5);
    const waitingNode = findWaitingNode(world);
    world.postStatus('True', waitingNode);
    world.monitor(20);
    expect(world.tainted(waitingNode), 'Rule 14').toEqual([]);
    world.postStatus('False', 'n3');
    world.monitor(21);
    expect(
      world.tainted('n3'),
      `Rule 14: ${waitingNode} was waiting and recovered at 20 s, and n3 is not ready at 21 s. The taint on n3 at 21 s`,
    ).toEqual(['n3']);
  });

  it('adds no taints and removes existing ones when no node is ready', () => {
    const world = createThreeNodes();
    world.postStatus('False', 'n1');
    world.monitor(10);
    expect(world.tainted('n1'), 'Rule 16').toEqual(['n1']);
    world.monitor(70);
    expect(world.ready('n2'), 'Rule 4').toBe('Unknown');
    expect(
      world.tainted('n1', 'n2', 'n3'),
      'Rule 14: n1 has had its taint since 10 s, and no node is ready at 70 s',
    ).toEqual([]);
    world.postStatus('True', 'n3');
    world.monitor(80);
    expect(world.tainted('n1', 'n2', 'n3'), 'Rules 11 and 14: the wait starts over').toEqual([]);
    world.monitor(90);
    expect(world.tainted('n1', 'n2', 'n3'), 'Rule 16').toHaveLength(1);
  });

  it('also untaints a node with no Ready condition when no node is ready', () => {
    const world = createWorld();
    world.addNodes({ ready: 'False' }, 'n1');
    world.addNodes({ taints: [taint(notReady)] }, 'n2');
    world.monitor(0);
    expect(world.tainted('n1', 'n2'), 'Rule 14: this applies to all nodes').toEqual([]);
  });

  it("doesn't take an excluded ready node as proof of being connected", () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2');
    world.addNodes({ ready: 'True', excluded: true }, 'm');
    world.monitor(0);
    world.postStatus('False', 'n1');
    world.monitor(10);
    expect(world.tainted('n1', 'n2', 'm'), 'Rule 16').toEqual(['n1']);
    world.postStatus('False', 'n2');
    world.monitor(30);
    expect(world.tainted('n1', 'n2', 'm'), 'Rules 7 and 14: only m is ready').toEqual([]);
  });

  it('taints an excluded node like any other', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1');
    world.addNodes({ ready: 'True', excluded: true }, 'm');
    world.monitor(0);
    world.postStatus('False', 'm');
    world.monitor(10);
    expect(world.tainted('n1', 'm'), 'Rules 7 and 13').toEqual(['m']);
  });

  it('hands out turns in a zone where every node is excluded', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True', zone: 'a' }, 'a1');
    world.addNodes({ ready: 'True', zone: 'b', excluded: true }, 'b1');
    world.monitor(0);
    world.postStatus('False', 'b1');
    world.monitor(10);
    expect(world.tainted('a1', 'b1'), 'Rule 16: check every queue').toEqual(['b1']);
  });
}
