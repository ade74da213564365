import { expect, it } from 'vitest';
import { pod, podLimitPlugin, scorePlugin } from '../objects.ts';
import { placed, World } from '../world.ts';

/** Checks that each assumed Pod is bound once. */
export function checkBinding(): void {
  it('binds each Pod once, in the order they were assumed (rule 11)', () => {
    const world = new World([]);
    world.addNodes('n1');
    world.addPods(0, 'b', 'a', 'dev/b');
    world.schedule(3);
    world.schedule(3);
    world.schedule(3);
    expect([4, 4, 4, 4].map((now) => world.bind(now))).toEqual([
      placed('b', 'n1'),
      placed('a', 'n1'),
      placed('dev/b', 'n1'),
      undefined,
    ]);
    expect(world.bindings, 'The calls to `bind`').toEqual(['b to n1', 'a to n1', 'dev/b to n1']);
  });

  it('binds each Pod to its own node (rule 11)', () => {
    const world = new World([podLimitPlugin(1), scorePlugin('LikesN1', { n1: 100 })]);
    world.addNodes('n1', 'n2');
    world.addPods(0, 'web', 'dev/web');
    for (const now of [5, 5]) world.schedule(now);
    for (const now of [6, 6]) world.bind(now);
    expect(world.bindings, 'The calls to `bind`').toEqual(['web to n1', 'dev/web to n2']);
  });

  it('binds nothing if no Pod is assumed (rule 11)', () => {
    const world = new World([]);
    world.addNodes('n1');
    world.addPods(0, 'a');
    expect(world.bind(0)).toBeUndefined();
    expect(world.bindings, 'The calls to `bind`').toEqual([]);
  });

  it('binds a Pod even if its node is gone, and lets the apiserver decide (rule 11)', () => {
    const world = new World([]);
    world.addNodes('n1');
    world.addPods(0, 'a');
    world.schedule(0);
    world.deleteNode('n1');
    expect(world.bind(1)).toEqual(placed('a', 'n1'));
  });

  it("keeps a bound Pod on its node and doesn't retry it (rule 12)", () => {
    const world = new World([podLimitPlugin(1)]);
    world.addNodes('n1');
    world.addPods(0, 'a');
    world.schedule(0);
    world.bind(2);
    world.changePod(pod('a'), 3);
    expect(world.listPlaces(), 'After a stale update that shows the Pod without its node').toEqual({
      n1: ['a'],
    });
    expect(world.schedule(600_000)).toBeUndefined();
    world.changePod(pod('a', { nodeName: 'n1' }), 600_001);
    expect(world.bind(600_002)).toBeUndefined();
    expect(world.bindings, 'The calls to `bind`').toEqual(['a to n1']);
  });

  it('binds a Pod recreated with the same name to its new node (rule 11)', () => {
    const world = new World([]);
    for (const [now, nodeName] of ['n1', 'n2'].entries()) {
      world.addNodes(nodeName);
      world.addPods(now, 'db-0');
      world.schedule(now);
      world.bind(now);
      world.deletePod('db-0');
      world.deleteNode(nodeName);
    }
    expect(world.bindings, 'The calls to `bind`').toEqual(['db-0 to n1', 'db-0 to n2']);
  });

  it("doesn't bind a Pod that has since been placed, finished or deleted (rule 11)", () => {
    const world = new World([]);
    world.addNodes('n1');
    world.addPods(0, 'taken', 'gone', 'ended', 'a');
    for (const now of [5, 5, 5, 5]) world.schedule(now);
    world.addNodes('n2');
    world.changePod(pod('taken', { nodeName: 'n2' }), 6);
    world.deletePod('gone');
    world.changePod({ ...pod('ended'), status: { phase: 'Succeeded' } }, 6);
    expect([7, 7].map((now) => world.bind(now))).toEqual([placed('a', 'n1'), undefined]);
    expect(world.bindings, 'The calls to `bind`').toEqual(['a to n1']);
    expect(world.listPlaces()).toEqual({ n1: ['a'], n2: ['taken'] });
  });
}
