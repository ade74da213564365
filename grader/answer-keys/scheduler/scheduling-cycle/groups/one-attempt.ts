import type { SchedulerPlugin } from 'course/kit';
import { expect, it } from 'vitest';
import { likes, nameNodes, pod, room } from '../objects.ts';
import { placed, World } from '../world.ts';

/** Checks that the next Pod gets a node, and counts there at once. */
export function checkOneAttempt(): void {
  it('the Pod is assumed on the best of the feasible nodes (rules 6 and 7)', () => {
    const world = new World([room(1), likes('Likes', { n1: 100, n2: 10, n3: 50 })]);
    world.addNodes('n1', 'n2', 'n3');
    world.changePod(pod('old', { nodeName: 'n1' }));
    world.addPods(0, 'web');
    expect(world.schedule(0)).toEqual(placed('web', 'n3'));
    expect(world.listPlaces()).toEqual({ n1: ['old'], n2: [], n3: ['web'] });
    expect(world.bindings, 'Calls of `bind` before bindOne').toEqual([]);
  });

  it('the best node can be the last of many (rules 5 and 6)', () => {
    const world = new World([likes('LikesTheLast', { n120: 1 })]);
    world.addNodes(...nameNodes(120));
    world.addPods(0, 'web');
    expect(world.schedule(0)).toEqual(placed('web', 'n120'));
  });

  it('one plugin can both filter and score (rule 6)', () => {
    const both = { ...room(1), ...likes('FiltersAndLikesN2', { n2: 50 }) };
    const world = new World([both, likes('LikesN1Less', { n1: 10 })]);
    world.addNodes('n1', 'n2');
    world.addPods(0, 'web');
    expect(world.schedule(0)).toEqual(placed('web', 'n2'));
  });

  it('only plugins refuse a node, and they see all Pods on it (rule 5)', () => {
    const deletionTimestamp = '2026-01-01T00:00:00Z';
    const world = new World([room(1), likes('LikesN1', { n1: 100 })]);
    world.addNodes('n1');
    const old = pod('old', { nodeName: 'n1' });
    world.changePod({ ...old, metadata: { ...old.metadata, deletionTimestamp } });
    world.addOddNode(
      { metadata: { name: 'n2', deletionTimestamp }, spec: { unschedulable: true } },
      'unschedulable and being deleted',
    );
    world.addPods(0, 'web');
    expect(world.schedule(0), 'Room refuses n1, and no plugin refuses n2').toEqual(
      placed('web', 'n2'),
    );
  });

  it('if no Pod is active, there is nothing to do (rule 5)', () => {
    const world = new World([]);
    world.addNodes('n1');
    expect(world.schedule(0)).toBeUndefined();
  });

  it('an assumed Pod takes room from the next one (rule 7)', () => {
    const world = new World([room(1)]);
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

  it('the queue says which Pod is next: the one with the highest priority (rule 5)', () => {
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

  it('if one node is feasible, no plugin is asked for scores (rule 6)', () => {
    const world = new World([room(1), likes('Broken', { n1: 999, n2: 999 })]);
    world.addNodes('n1', 'n2');
    world.changePod(pod('old', { nodeName: 'n1' }));
    world.addPods(0, 'web');
    expect(world.schedule(0), 'A score of 999 would be an error').toEqual(placed('web', 'n2'));
  });

  it('a plugin that scores can see the other nodes, too (rule 6)', () => {
    const seen: unknown[] = [];
    const counts: SchedulerPlugin = {
      name: 'Counts',
      score: (_pod, feasible, nodeInfos) => {
        seen.push([feasible.length, nodeInfos.length]);
        return feasible.map(() => 0);
      },
    };
    const world = new World([room(1), counts]);
    world.addNodes('n1', 'n2', 'n3');
    world.changePod(pod('old', { nodeName: 'n1' }));
    world.addPods(0, 'web');
    world.schedule(0);
    expect(seen, 'How many feasible nodes, and how many nodes').toEqual([[2, 3]]);
  });

  it('each Pod gets new scores, which count the assumed Pods (rules 6 and 7)', () => {
    const emptiest: SchedulerPlugin = {
      name: 'LikesFewPods',
      score: (_pod, feasible) => feasible.map(({ pods }) => 50 - 10 * pods.length),
    };
    const world = new World([emptiest, likes('LikesN1', { n1: 1 })]);
    world.addNodes('n1', 'n2');
    world.addPods(0, 'web', 'dev/web');
    expect([5, 5].map((now) => world.schedule(now))).toEqual([
      placed('web', 'n1'),
      placed('dev/web', 'n2'),
    ]);
  });

  it('chance decides among equal nodes (rules 4 and 6)', () => {
    const world = new World([]);
    const names = Array.from({ length: 12 }, (_, i) => `p${i}`);
    world.addNodes('n1', 'n2');
    world.addPods(0, ...names);
    for (const _ of names) world.schedule(20);
    const used = Object.entries(world.listPlaces()).filter(([, pods]) => pods.length > 0);
    expect(
      used.map(([name]) => name),
      'The nodes of 12 Pods',
    ).toEqual(['n1', 'n2']);
  });
}
