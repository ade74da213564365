import { expect, it } from 'vitest';
import { placed, SchedulerHarness } from '../harness.ts';
import { pod, podLimitPlugin, scorePlugin } from '../objects.ts';

/** Tests that each assumed Pod is bound exactly once. */
export function testBinding(): void {
  it('binds each Pod once, in the order they were assumed (rule 11)', () => {
    const harness = new SchedulerHarness([]);
    harness.addNodes('n1');
    harness.addPods(0, 'b', 'a', 'dev/b');
    harness.clearLog();
    harness.schedule(3);
    harness.schedule(3);
    harness.schedule(3);
    harness
      .expectBind(
        4,
        'The Pod default/b was the first to be assumed. #nextToBind finds it as long as scheduleOne has neither requeued it nor deleted it from the queue',
      )
      .toEqual(placed('b', 'n1'));
    harness
      .expectBind(
        4,
        'Rules 12 and 11: The previous call already bound default/b, so it must be out of the queue. The next Pod to be assumed was default/a',
      )
      .toEqual(placed('a', 'n1'));
    harness
      .expectBind(
        4,
        'Rules 12 and 11: The previous calls bound default/b and default/a, so only dev/b is left',
      )
      .toEqual(placed('dev/b', 'n1'));
    harness.expectBind(4, 'Rules 11 and 12: All three Pods are bound').toBeUndefined();
    harness.expectBindings(
      ['b to n1', 'a to n1', 'dev/b to n1'],
      'Each of the three Pods must be bound exactly once',
    );
  });

  it('binds each Pod to its own node (rule 11)', () => {
    const harness = new SchedulerHarness([podLimitPlugin(1), scorePlugin('LikesN1', { n1: 100 })]);
    harness.addNodes('n1', 'n2');
    harness.addPods(0, 'web', 'dev/web');
    for (const now of [5, 5]) harness.schedule(now);
    for (const now of [6, 6]) harness.bind(now);
    harness.expectBindings(
      ['web to n1', 'dev/web to n2'],
      'Each node has room for one Pod, and n1 has the higher score',
    );
  });

  it('binds nothing if no Pod is assumed (rule 11)', () => {
    const harness = new SchedulerHarness([]);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.expectBind(0, "The Pod `a` is queued, but hasn't been scheduled").toBeUndefined();
    harness.expectBindings([], "The Pod `a` is queued, but hasn't been scheduled");
  });

  it('binds a Pod even if its node is gone, and lets the apiserver decide (rule 11)', () => {
    const harness = new SchedulerHarness([]);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.schedule(0);
    harness.deleteNode('n1');
    harness
      .expectBind(1, 'The node n1 was deleted between scheduleOne and bindOne')
      .toEqual(placed('a', 'n1'));
  });

  it("keeps a bound Pod on its node and doesn't retry it (rule 12)", () => {
    const harness = new SchedulerHarness([podLimitPlugin(1)]);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.schedule(0);
    harness.bind(2);
    harness.changePod(pod('a'), 3);
    harness.expectPodsByNode(
      {
        n1: ['a'],
      },
      'After its binding, the Pod `a` must stay on n1, even if a stale update shows it without a node',
    );
    expect(
      harness.schedule(600_000),
      'The only Pod is bound, so the queue must be empty',
    ).toBeUndefined();
    harness.changePod(pod('a', { nodeName: 'n1' }), 600_001);
    harness.expectBind(600_002, 'The only Pod is already bound').toBeUndefined();
    harness.expectBindings(['a to n1'], 'Rule 11: The Pod `a` must be bound exactly once');
  });

  it('binds a Pod recreated with the same name to its new node (rule 11)', () => {
    const harness = new SchedulerHarness([]);
    for (const [now, nodeName] of ['n1', 'n2'].entries()) {
      harness.addNodes(nodeName);
      harness.addPods(now, 'db-0');
      harness.schedule(now);
      harness.bind(now);
      harness.deletePod('db-0');
      harness.deleteNode(nodeName);
    }
    harness.expectBindings(
      ['db-0 to n1', 'db-0 to n2'],
      'The only node was n1 for the first db-0, and n2 for the second',
    );
  });

  it("doesn't bind a Pod that has since been placed, finished or deleted (rule 11)", () => {
    const harness = new SchedulerHarness([]);
    harness.addNodes('n1');
    harness.addPods(0, 'taken', 'gone', 'ended', 'a');
    for (const now of [5, 5, 5, 5]) harness.schedule(now);
    harness.addNodes('n2');
    harness.changePod(pod('taken', { nodeName: 'n2' }), 6);
    harness.deletePod('gone');
    harness.changePod({ ...pod('ended'), status: { phase: 'Succeeded' } }, 6);
    const note = 'Of the four Pods, only `a` still needs a binding';
    harness.expectBind(7, note).toEqual(placed('a', 'n1'));
    harness.expectBind(7, 'No Pod is left to bind').toBeUndefined();
    harness.expectBindings(['a to n1'], note);
    harness.expectPodsByNode(
      { n1: ['a'], n2: ['taken'] },
      'Rule 12: The Pod `a` was bound to n1, and someone else placed the Pod `taken` on n2',
    );
  });
}
