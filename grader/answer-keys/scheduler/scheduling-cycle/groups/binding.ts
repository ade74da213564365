import { expect, it } from 'vitest';
import { placed, SchedulerHarness } from '../harness.ts';
import { pod, podLimitPlugin, scorePlugin } from '../objects.ts';

/** Tests that each assumed Pod is bound exactly once. */
export function testBinding(): void {
  it('binds each Pod once, in the order they were assumed (rule 11)', () => {
    const harness = new SchedulerHarness([]);
    harness.addNodes('n1');
    harness.addPods(0, 'b', 'a', 'dev/b');
    harness.schedule(3);
    harness.schedule(3);
    harness.schedule(3);
    expect([4, 4, 4, 4].map((now) => harness.bind(now))).toEqual([
      placed('b', 'n1'),
      placed('a', 'n1'),
      placed('dev/b', 'n1'),
      undefined,
    ]);
    expect(harness.bindings, 'The calls to `bind`').toEqual(['b to n1', 'a to n1', 'dev/b to n1']);
  });

  it('binds each Pod to its own node (rule 11)', () => {
    const harness = new SchedulerHarness([podLimitPlugin(1), scorePlugin('LikesN1', { n1: 100 })]);
    harness.addNodes('n1', 'n2');
    harness.addPods(0, 'web', 'dev/web');
    for (const now of [5, 5]) harness.schedule(now);
    for (const now of [6, 6]) harness.bind(now);
    expect(harness.bindings, 'The calls to `bind`').toEqual(['web to n1', 'dev/web to n2']);
  });

  it('binds nothing if no Pod is assumed (rule 11)', () => {
    const harness = new SchedulerHarness([]);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    expect(harness.bind(0)).toBeUndefined();
    expect(harness.bindings, 'The calls to `bind`').toEqual([]);
  });

  it('binds a Pod even if its node is gone, and lets the apiserver decide (rule 11)', () => {
    const harness = new SchedulerHarness([]);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.schedule(0);
    harness.deleteNode('n1');
    expect(harness.bind(1)).toEqual(placed('a', 'n1'));
  });

  it("keeps a bound Pod on its node and doesn't retry it (rule 12)", () => {
    const harness = new SchedulerHarness([podLimitPlugin(1)]);
    harness.addNodes('n1');
    harness.addPods(0, 'a');
    harness.schedule(0);
    harness.bind(2);
    harness.changePod(pod('a'), 3);
    expect(
      harness.podsByNode(),
      'After a stale update that shows the Pod without its node',
    ).toEqual({
      n1: ['a'],
    });
    expect(harness.schedule(600_000)).toBeUndefined();
    harness.changePod(pod('a', { nodeName: 'n1' }), 600_001);
    expect(harness.bind(600_002)).toBeUndefined();
    expect(harness.bindings, 'The calls to `bind`').toEqual(['a to n1']);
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
    expect(harness.bindings, 'The calls to `bind`').toEqual(['db-0 to n1', 'db-0 to n2']);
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
    expect([7, 7].map((now) => harness.bind(now))).toEqual([placed('a', 'n1'), undefined]);
    expect(harness.bindings, 'The calls to `bind`').toEqual(['a to n1']);
    expect(harness.podsByNode()).toEqual({ n1: ['a'], n2: ['taken'] });
  });
}
