import type { SchedulerPlugin } from 'course/kit';
import { expect, it } from 'vitest';
import { placed, SchedulerHarness } from '../harness.ts';
import { nodeNames, pod, podLimitPlugin, scorePlugin } from '../objects.ts';

/**
 * Tests one scheduling attempt: the scheduler filters and scores the nodes for the next Pod, then
 * assumes the Pod on the best one, so that it counts as being there before it's bound.
 * `harness.schedule(nowMs)` makes one attempt. In messages, Room is `podLimitPlugin`.
 */
export function testOneAttempt(): void {
  it('assumes the Pod on the best feasible node (rules 6 and 7)', () => {
    const harness = new SchedulerHarness([
      podLimitPlugin(1),
      scorePlugin('Likes', { n1: 100, n2: 10, n3: 50 }),
    ]);
    harness.addNodes('n1', 'n2', 'n3');
    harness.changePod(pod('old', { nodeName: 'n1' }));
    harness.addPods(0, 'web');
    const outcome = harness.schedule(0) as { nodeName?: string } | undefined;
    const rules = outcome?.nodeName === 'n3' ? 'Rule 7' : 'Rules 6 and 7';
    expect(
      outcome,
      `${rules}: Room rejects n1, which is full. Likes gives 10 to n2 and 50 to n3`,
    ).toEqual(placed('web', 'n3'));
    harness.expectPodsByNode(
      { n1: ['old'], n2: [], n3: ['web'] },
      'Rule 7: The attempt picked n3, so web must now be assumed there',
    );
    harness.expectBindings([], 'Rule 7: The test has called scheduleOne, but not bindOne');
  });

  it('finds the best node at the end of a long array (rules 5 and 6)', () => {
    const harness = new SchedulerHarness([scorePlugin('LikesTheLast', { n120: 1 })]);
    harness.addNodes(...nodeNames(120));
    harness.addPods(0, 'web');
    harness
      .expectSchedule(0, 'All 120 nodes are feasible. n120 scores 1, and the others score 0')
      .toEqual(placed('web', 'n120'));
  });

  it('lets one plugin both filter and score (rule 6)', () => {
    const both = { ...podLimitPlugin(1), ...scorePlugin('FiltersAndLikesN2', { n2: 50 }) };
    const harness = new SchedulerHarness([both, scorePlugin('LikesN1Less', { n1: 10 })]);
    harness.addNodes('n1', 'n2');
    harness.addPods(0, 'web');
    harness
      .expectSchedule(
        0,
        'The first plugin accepts both nodes and gives 50 to n2. The second gives 10 to n1',
      )
      .toEqual(placed('web', 'n2'));
  });

  it('skips scoring if only one node is feasible (rule 6)', () => {
    const harness = new SchedulerHarness([
      podLimitPlugin(1),
      scorePlugin('Broken', { n1: 999, n2: 999 }),
    ]);
    harness.addNodes('n1', 'n2');
    harness.changePod(pod('old', { nodeName: 'n1' }));
    harness.addPods(0, 'web');
    harness
      .expectSchedule(
        0,
        "Room rejects n1, so only n2 is feasible. The plugin Broken fails if it's asked for scores",
      )
      .toEqual(placed('web', 'n2'));
  });

  it('leaves all rejections to the plugins, and shows them every Pod on the node (rule 5)', () => {
    const deletionTimestamp = '2026-01-01T00:00:00Z';
    const harness = new SchedulerHarness([podLimitPlugin(1), scorePlugin('LikesN1', { n1: 100 })]);
    harness.addNodes('n1');
    const old = pod('old', { nodeName: 'n1' });
    harness.changePod({ ...old, metadata: { ...old.metadata, deletionTimestamp } });
    harness.addCustomNode(
      { metadata: { name: 'n2', deletionTimestamp }, spec: { unschedulable: true } },
      'unschedulable and being deleted',
    );
    harness.addPods(0, 'web');
    harness
      .expectSchedule(
        0,
        "Room rejects n1, which is full with a Pod that's being deleted. No plugin rejects n2",
      )
      .toEqual(placed('web', 'n2'));
  });

  it('returns undefined if no Pod is active (rule 5)', () => {
    const harness = new SchedulerHarness([]);
    harness.addNodes('n1');
    harness.expectSchedule(0, 'The queue is empty').toBeUndefined();
  });

  it('counts an assumed Pod when placing the next one (rule 7)', () => {
    const harness = new SchedulerHarness([podLimitPlugin(1)]);
    harness.addNodes('n1', 'n2');
    harness.addPods(0, 'a', 'b');
    harness.schedule(5);
    harness.schedule(5);
    const placedPods = Object.values(harness.podsByNode()).flat();
    expect(
      placedPods.sort(),
      'n1 and n2 have room for one Pod each. Compared: the Pods in nodeInfos(), sorted by name',
    ).toEqual(['a', 'b']);
  });

  it('takes the highest-priority Pod from the queue first (rule 5)', () => {
    const harness = new SchedulerHarness([]);
    harness.addNodes('n1');
    harness.addPods(0, 'usual');
    harness.changePod(pod('urgent', { priority: 9 }), 1);
    harness.changePod(pod('later', { priority: -1 }), 2);
    for (const [i, name] of ['urgent', 'usual', 'later'].entries())
      harness
        .expectSchedule(
          3 + i,
          'The queue holds `urgent` (priority 9), `usual` (0) and `later` (-1), and each attempt takes one',
        )
        .toEqual(placed(name, 'n1'));
  });

  it('passes the other nodes to score plugins too (rule 6)', () => {
    const seen: { feasible: number; nodeInfos: number }[] = [];
    const counts: SchedulerPlugin = {
      name: 'Counts',
      score: (_pod, feasible, nodeInfos) => {
        seen.push({ feasible: feasible.length, nodeInfos: nodeInfos.length });
        return feasible.map(() => 0);
      },
    };
    const harness = new SchedulerHarness([podLimitPlugin(1), counts]);
    harness.addNodes('n1', 'n2', 'n3');
    harness.changePod(pod('old', { nodeName: 'n1' }));
    harness.addPods(0, 'web');
    harness.schedule(0);
    expect(
      seen.length,
      "Two of the three nodes are feasible, and they must be scored once. Compared: the number of calls to the plugin's score",
    ).toBe(1);
    const note =
      "Room rejects n1, so the plugin's score(pod, feasible, nodeInfos) must get n2 and n3 as `feasible`, and all 3 nodes as `nodeInfos`";
    expect(seen[0]?.feasible, `${note}. Compared: the number of nodes in \`feasible\``).toBe(2);
    expect(seen[0]?.nodeInfos, `${note}. Compared: the number of nodes in \`nodeInfos\``).toBe(3);
  });

  it('rescores for each Pod, taking assumed Pods into account (rules 6 and 7)', () => {
    const emptiest: SchedulerPlugin = {
      name: 'LikesFewPods',
      score: (_pod, feasible) => feasible.map(({ pods }) => 50 - 10 * pods.length),
    };
    const harness = new SchedulerHarness([emptiest, scorePlugin('LikesN1', { n1: 1 })]);
    harness.addNodes('n1', 'n2');
    harness.addPods(0, 'web', 'dev/web');
    harness
      .expectSchedule(5, 'Rule 6: n1 scores 51, and n2 scores 50')
      .toEqual(placed('web', 'n1'));
    harness
      .expectSchedule(5, 'With web assumed on it, n1 now scores 41, and n2 still scores 50')
      .toEqual(placed('dev/web', 'n2'));
  });

  it('breaks ties between nodes at random (rules 4 and 6)', () => {
    const harness = new SchedulerHarness([]);
    const names = Array.from({ length: 12 }, (_, i) => `p${i}`);
    harness.addNodes('n1', 'n2');
    harness.addPods(0, ...names);
    for (const _ of names) harness.schedule(20);
    const used = Object.entries(harness.podsByNode()).filter(([, pods]) => pods.length > 0);
    expect(
      used.map(([name]) => name),
      'Rules 6 and 4: n1 and n2 tie for each of 12 Pods. Compared: the nodes that got at least one Pod',
    ).toEqual(['n1', 'n2']);
  });
}
