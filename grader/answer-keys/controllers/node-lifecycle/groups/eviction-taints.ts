import { expect, it } from 'vitest';
import { notReady, taint, unreachable } from '../objects.ts';
import {
  createThreeNodes,
  createWorld,
  expectTainted,
  expectTaintedCount,
  expectTaints,
  findWaitingNode,
} from './harness.ts';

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
    expectTaints(world, 'n1', 'Rule 14: At 50 s, the Ready status of n1 is still True').toEqual([]);
    world.monitor(51);
    expectTaints(
      world,
      'n1',
      'Rules 13, 16 and 15: At 51 s, n1 is Unknown, so it must join the queue, be released and get its taint, all in that pass. No other node may wait, not even n4, which has no Ready',
    ).toEqual(['unreachable:NoExecute']);
    expectTainted(
      world,
      ['n2', 'n3', 'n4'],
      'Rules 14 and 15: The nodes n2 and n3 are ready, and n4 has no Ready condition',
    ).toEqual([]);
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
      expectTaintedCount(
        world,
        ['n1', 'n2'],
        'Rules 13 and 16: Ready is False on n1 and n2 at 20 s, so both must wait. Their zone has one turn then, and the next at 30 s',
      ).toBe(count);
    }
  });

  it('swaps unreachable and not-ready immediately, without using a turn', () => {
    const world = createThreeNodes();
    world.postStatus('False', 'n1');
    world.monitor(10);
    world.postStatus('True', 'n2', 'n3');
    world.monitor(55);
    expectTainted(world, ['n1', 'n2', 'n3'], "Rule 13: Only n1 isn't ready").toEqual(['n1']);
    expectTaints(world, 'n1', 'Rule 13: The Ready status of n1 is False').toEqual([
      'not-ready:NoExecute',
    ]);
    world.postStatus('False', 'n2');
    world.monitor(61);
    expectTaints(
      world,
      'n1',
      'Rule 13: The node n1 already had a taint when its Ready changed from False to Unknown',
    ).toEqual(['unreachable:NoExecute']);
    expectTaints(
      world,
      'n2',
      "Rule 13: The node n1 already has a taint and doesn't wait, so the turn at 61 s goes to n2",
    ).toEqual(['not-ready:NoExecute']);
  });

  it('immediately removes the eviction taint, and no other, from a node that recovers', () => {
    const world = createThreeNodes({ taints: [taint('gpu'), taint(notReady, 'NoSchedule')] });
    world.postStatus('True', 'n2', 'n3');
    world.monitor(55);
    world.postStatus('True', 'n1');
    world.monitor(56);
    expectTaints(
      world,
      'n1',
      'Rule 14: The node n1 is ready again. It had the gpu and NoSchedule taints from the start',
    ).toEqual(['gpu:NoExecute', 'not-ready:NoSchedule']);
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
    expectTainted(
      world,
      [waitingNode],
      `Rule 14: The node ${waitingNode} started waiting at 5 s, and was ready again at the next pass, at 20 s`,
    ).toEqual([]);
    world.postStatus('False', 'n3');
    world.monitor(21);
    expectTainted(
      world,
      ['n3'],
      `Rule 14: The recovered node ${waitingNode} probably stayed in the queue and used up the turn at 20 s. It had been waiting since 5 s, but was ready at 20 s, so that turn must still be free when n3 fails at 21 s`,
    ).toEqual(['n3']);
  });

  it('keeps the taint on a node with no Ready condition', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1');
    world.addNodes({ taints: [taint(notReady), taint(unreachable)] }, 'n2');
    world.monitor(0);
    expectTaints(
      world,
      'n2',
      "Rule 15: The node n2 had both taints from the start, and has no Ready condition. Since n1 is ready, you aren't cut off",
    ).toEqual(['not-ready:NoExecute', 'unreachable:NoExecute']);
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
    expectTainted(
      world,
      ['n3'],
      `Rule 15: The node ${waitingNode} must leave the queue when it loses its Ready condition, so the turn at 15 s goes to n3`,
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
    expectTainted(
      world,
      ['n3'],
      `Rule 13: Someone else tainted ${waitingNode} before 10 s. It must leave the queue, so the turn at 15 s goes to n3`,
    ).toEqual(['n3']);
  });

  it('adds no taints and removes existing ones when no node is ready', () => {
    const world = createThreeNodes();
    world.postStatus('False', 'n1');
    world.monitor(10);
    expectTainted(world, ['n1'], "Rule 16: Only n1 isn't ready").toEqual(['n1']);
    world.monitor(70);
    expect(
      world.ready('n2'),
      'Rule 4: The node n2 has been silent for 70 s. Compared: the Ready status of n2',
    ).toBe('Unknown');
    expectTainted(
      world,
      ['n1', 'n2', 'n3'],
      "Rule 14: No node is ready at 70 s, so you're cut off",
    ).toEqual([]);
    world.postStatus('True', 'n3');
    world.monitor(80);
    expectTainted(
      world,
      ['n1', 'n2', 'n3'],
      "Rule 12: The taints were right at 70 s. But the queue's rate must be set to 0 then, and to 0.1 at 80 s, so its next turn is at 90 s",
    ).toEqual([]);
    world.monitor(90);
    expectTaintedCount(
      world,
      ['n1', 'n2', 'n3'],
      'Rules 12 and 16: The rate is 0.1 again from 80 s, so there is one turn at 90 s',
    ).toBe(1);
  });

  it('also untaints a node with no Ready condition when no node is ready', () => {
    const world = createWorld();
    world.addNodes({ ready: 'False' }, 'n1');
    world.addNodes({ taints: [taint(notReady)] }, 'n2');
    world.monitor(0);
    expectTainted(
      world,
      ['n1', 'n2'],
      "Rule 14: No node is ready, so you're cut off. The node n2 had a taint from the start",
    ).toEqual([]);
  });

  it("doesn't take an excluded ready node as proof of being connected", () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1', 'n2');
    world.addNodes({ ready: 'True', excluded: true }, 'm');
    world.monitor(0);
    world.postStatus('False', 'n1');
    world.monitor(10);
    expectTainted(world, ['n1', 'n2', 'm'], "Rule 16: Only n1 isn't ready").toEqual(['n1']);
    world.postStatus('False', 'n2');
    world.monitor(30);
    expectTainted(
      world,
      ['n1', 'n2', 'm'],
      "Rules 14 and 7: Only `m` is ready, and readyByZone skips it, so you're cut off",
    ).toEqual([]);
  });

  it('taints an excluded node like any other', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'n1');
    world.addNodes({ ready: 'True', excluded: true }, 'm');
    world.monitor(0);
    world.postStatus('False', 'm');
    world.monitor(10);
    expectTainted(
      world,
      ['n1', 'm'],
      "Rule 13: The node `m` isn't ready. Its label only affects the rates",
    ).toEqual(['m']);
  });

  it('hands out turns in a zone where every node is excluded', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True', zone: 'a' }, 'a1');
    world.addNodes({ ready: 'True', zone: 'b', excluded: true }, 'b1');
    world.monitor(0);
    world.postStatus('False', 'b1');
    world.monitor(10);
    expectTainted(
      world,
      ['a1', 'b1'],
      "Rule 16: Zone `b` isn't in evictionRates, but it has a queue, in which b1 waits",
    ).toEqual(['b1']);
  });
}
