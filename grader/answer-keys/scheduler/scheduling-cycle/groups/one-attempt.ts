import type { SchedulerPlugin } from 'course/kit';
import { expect, it } from 'vitest';
import { nodeNames, pod, podLimitPlugin, scorePlugin } from '../objects.ts';
import { placed, World } from '../world.ts';

/** Checks that the next Pod gets a node, and counts there at once. */
export function checkOneAttempt(): void {
  it('assumes the Pod on the best feasible node (rules 6 and 7)', () => {
    const world = new World([podLimitPlugin(1), scorePlugin('Likes', { n1: 100, n2: 10, n3: 50 })]);
    world.addNodes('n1', 'n2', 'n3');
    world.changePod(pod('old', { nodeName: 'n1' }));
    world.addPods(0, 'web');
    expect(world.schedule(0)).toEqual(placed('web', 'n3'));
    expect(world.listPlaces()).toEqual({ n1: ['old'], n2: [], n3: ['web'] });
    expect(world.bindings, 'Calls to `bind` before bindOne').toEqual([]);
  });

  it('finds the best node at the end of a long array (rules 5 and 6)', () => {
    const world = new World([scorePlugin('LikesTheLast', { n120: 1 })]);
    world.addNodes(...nodeNames(120));
    world.addPods(0, 'web');
    expect(world.schedule(0)).toEqual(placed('web', 'n120'));
  });

  it('lets one plugin both filter and score (rule 6)', () => {
    const both = { ...podLimitPlugin(1), ...scorePlugin('FiltersAndLikesN2', { n2: 50 }) };
    const world = new World([both, scorePlugin('LikesN1Less', { n1: 10 })]);
    world.addNodes('n1', 'n2');
    world.addPods(0, 'web');
    expect(world.schedule(0)).toEqual(placed('web', 'n2'));
  });

  it('leaves all rejections to the plugins, and shows them every Pod on the node (rule 5)', () => {
    const deletionTimestamp = '2026-01-01T00:00:00Z';
    const world = new World([podLimitPlugin(1), scorePlugin('LikesN1', { n1: 100 })]);
    world.addNodes('n1');
    const old = pod('old', { nodeName: 'n1' });
    world.changePod({ ...old, metadata: { ...old.metadata, deletionTimestamp } });
    world.addOddNode(
      { metadata: { name: 'n2', deletionTimestamp }, spec: { unschedulable: true } },
      'unschedulable and being deleted',
    );
    world.addPods(0, 'web');
    expect(world.schedule(0), 'Room rejects n1, and no plugin rejects n2').toEqual(
      placed('web', 'n2'),
    );
  });

  it('returns undefined if no Pod is active (rule 5)', () => {
    const world = new World([]);
    world.addNodes('n1');
    expect(world.schedule(0)).toBeUndefined();
  });

  it('counts an assumed Pod when placing the next one (rule 7)', () => {
    const world = new World([podLimitPlugin(1)]);
    world.addNodes('n1', 'n2');
    world.addPods(0, 'a', 'b');
    world.schedule(5);
    world.schedule(5);
    const places = Object.values(world.listPlaces()).flat();
    expect(places.sort(), 'Pods on n1 and n2, which have room for one Pod each').toEqual([
      'a',
      'b',
    ]);
  });

  it('takes the highest-priority Pod from the queue first (rule 5)', () => {
    const world = new World([]);
    world.addNodes('n1');
    world.addPods(0, 'usual');
    world.changePod(pod('urgent', { priority: 9 }), 1);
    world.changePod(pod('later', { priority: -1 }), 2);
    expect([3, 4, 5].map((now) => world.schedule(now))).toEqual([
      placed('urgent', 'n1'),
      placed('usual', 'n1'),
      placed('later', 'n1'),
    ]);
  });

  it('skips scoring if only one node is feasible (rule 6)', () => {
    const world = new World([podLimitPlugin(1), scorePlugin('Broken', { n1: 999, n2: 999 })]);
    world.addNodes('n1', 'n2');
    world.changePod(pod('old', { nodeName: 'n1' }));
    world.addPods(0, 'web');
    expect(world.schedule(0), 'A score of 999 would be an error').toEqual(placed('web', 'n2'));
  });

  it('passes the other nodes to score plugins too (rule 6)', () => {
    const seen: unknown[] = [];
    const counts: SchedulerPlugin = {
      name: 'Counts',
      score: (_pod, feasible, nodeInfos) => {
        seen.push([feasible.length, nodeInfos.length]);
        return feasible.map(() => 0);
      },
    };
    const world = new World([podLimitPlugin(1), counts]);
    world.addNodes('n1', 'n2', 'n3');
    world.changePod(pod('old', { nodeName: 'n1' }));
    world.addPods(0, 'web');
    world.schedule(0);
    expect(seen, 'The number of feasible nodes, and of all nodes').toEqual([[2, 3]]);
  });

  it('rescores for each Pod, taking assumed Pods into account (rules 6 and 7)', () => {
    const emptiest: SchedulerPlugin = {
      name: 'LikesFewPods',
      score: (_pod, feasible) => feasible.map(({ pods }) => 50 - 10 * pods.length),
    };
    const world = new World([emptiest, scorePlugin('LikesN1', { n1: 1 })]);
    world.addNodes('n1', 'n2');
    world.addPods(0, 'web', 'dev/web');
    expect([5, 5].map((now) => world.schedule(now))).toEqual([
      placed('web', 'n1'),
      placed('dev/web', 'n2'),
    ]);
  });

  it('breaks ties between nodes at random (rules 4 and 6)', () => {
    const world = new World([]);
    const names = Array.from({ length: 12 }, (_, i) => `p${i}`);
    world.addNodes('n1', 'n2');
    world.addPods(0, ...names);
    for (const _ of names) world.schedule(20);
    const used = Object.entries(world.listPlaces()).filter(([, pods]) => pods.length > 0);
    expect(
      used.map(([name]) => name),
      'The nodes picked for 12 Pods',
    ).toEqual(['n1', 'n2']);
  });
}
