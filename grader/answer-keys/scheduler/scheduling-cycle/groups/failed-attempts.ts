import {
  ApiError,
  type NodeInfo,
  type SchedulerPlugin,
  type SchedulingEvent,
  type Status,
} from 'course/kit';
import { expect, it } from 'vitest';
import { failed, placed, SchedulerHarness, thrownBy, unschedulable } from '../harness.ts';
import { fits, labelPlugin, pod, podLimitPlugin, rejected, scorePlugin } from '../objects.ts';

/**
 * Tests when a Pod is retried after a failed scheduling attempt. A rejected Pod waits for an event
 * that matters to a plugin that rejected it, while an error only causes a back-off, one second at
 * first. `harness.schedule(nowMs)` makes one attempt.
 *
 * In messages, Room is `podLimitPlugin`, and Label is `labelPlugin`, which rejects a node whose
 * `for` label names another Pod.
 */
export function testFailedAttempts(): void {
  const fullMessage = '0/1 nodes are available: 1 Too many pods.';

  it("holds back a Pod that doesn't fit anywhere until there is room (rule 8)", () => {
    const harness = new SchedulerHarness([podLimitPlugin(1)]);
    harness.addNodes('n1');
    harness.changePod(pod('old', { nodeName: 'n1' }));
    harness.addPods(0, 'dev/web');
    harness
      .expectSchedule(0, "The plugin Room rejects the only node, because it's full")
      .toEqual(unschedulable('dev/web', fullMessage));
    harness
      .expectSchedule(
        60_000,
        'The plugin Room rejected dev/web, and nothing has changed since. A Pod requeued with ["Room"] would still be waiting',
      )
      .toBeUndefined();
    harness.deletePod('old');
    harness
      .expectSchedule(
        60_000,
        'The plugin Room rejected dev/web on node n1. Then a Pod on n1 was deleted, which retries dev/web only if it was requeued with its key, "dev/web", and the plugin names ["Room"]',
      )
      .toEqual(placed('dev/web', 'n1'));
  });

  it('waits only for events that matter to the plugins that rejected the Pod (rule 8)', () => {
    const harness = new SchedulerHarness([labelPlugin, podLimitPlugin(0)]);
    harness.changeNode('n1', { for: 'other' });
    harness.addPods(0, 'web');
    harness
      .expectSchedule(0, 'The plugin Label rejects the only node')
      .toEqual(unschedulable('web', '0/1 nodes are available: 1 Not for this Pod.'));
    harness.changePod(pod('old', { nodeName: 'n1' }), 1);
    harness.deletePod('old');
    harness
      .expectSchedule(
        5000,
        'Only Label rejected web (as UnschedulableAndUnresolvable). Requeued with just ["Label"], web keeps waiting when a Pod is deleted',
      )
      .toBeUndefined();
    harness.changeNode('n1', { for: 'web' });
    harness
      .expectSchedule(
        5000,
        'Label rejected web, and a node update is an event for Label, so web is retried. This time, Room rejects it',
      )
      .toEqual(unschedulable('web', fullMessage));
    harness.changeNode('n1', { for: 'web', more: 'yes' });
    harness
      .expectSchedule(
        60_000,
        "Only Room rejected web in its last attempt. A node update isn't an event for Room, so web must keep waiting",
      )
      .toBeUndefined();
    harness.changePod(pod('old', { nodeName: 'n1' }), 60_001);
    harness.deletePod('old');
    harness
      .expectSchedule(
        60_002,
        'Room rejected web in its last attempt, and a Pod deletion is an event for Room, so web is retried',
      )
      .toEqual(unschedulable('web', fullMessage));
  });

  it('records every plugin that rejected the Pod (rule 8)', () => {
    const harness = new SchedulerHarness([labelPlugin, podLimitPlugin(0)]);
    harness.changeNode('n1', { for: 'other' });
    harness.addNodes('n2', 'n3');
    harness.addPods(0, 'web');
    harness
      .expectSchedule(
        0,
        "This check is about the message, not the plugins' names. Label rejects n1, and Room rejects n2 and n3. fitErrorMessage takes one status for each node, even if a plugin rejects several",
      )
      .toEqual(
        unschedulable('web', '0/3 nodes are available: 1 Not for this Pod, 2 Too many pods.'),
      );
    harness.changePod(pod('old', { nodeName: 'n2' }), 1);
    harness.deletePod('old');
    harness
      .expectSchedule(
        1000,
        'Label rejected n1, and Room rejected n2 and n3. A Pod deletion retries web only if Room is among the names it was requeued with',
      )
      .toMatchObject({
        reason: 'Unschedulable',
      });
    harness.changeNode('n1', { for: 'other', more: 'yes' });
    harness
      .expectSchedule(
        3000,
        'Label rejected n1, and Room rejected n2 and n3. A node update retries web only if Label is among the names it was requeued with',
      )
      .toMatchObject({ reason: 'Unschedulable' });
  });

  it('records the last of many plugins that rejected the Pod (rule 8)', () => {
    const rejectsNode = (name: string, ...events: SchedulingEvent[]): SchedulerPlugin => ({
      name: `Refuses ${name}`,
      events,
      filter: (_pod, { node }) => (node.metadata?.name === name ? rejected('Not here') : fits),
    });
    const harness = new SchedulerHarness([
      rejectsNode('n1'),
      rejectsNode('n2'),
      rejectsNode('n3', 'NodeAdd'),
    ]);
    harness.addNodes('n1', 'n2', 'n3');
    harness.addPods(0, 'web');
    harness.schedule(0);
    harness.addNodes('n4');
    harness
      .expectSchedule(
        1000,
        'A different plugin rejected each of n1, n2 and n3. A new node is an event only for the third plugin, which is enough to retry web',
      )
      .toEqual(placed('web', 'n4'));
  });

  it('retries the Pod after its back-off if there are no nodes (rule 8)', () => {
    const harness = new SchedulerHarness([podLimitPlugin(1)]);
    harness.addPods(0, 'web');
    const noNodes = unschedulable('web', 'no nodes available to schedule pods');
    expectRetryAfterBackoff(harness, noNodes, 'There are no nodes');
  });

  it('keeps retrying a Pod however often it has failed (rule 8)', () => {
    const harness = new SchedulerHarness([]);
    harness.addPods(0, 'web');
    harness.repeatCycle(40);
    harness.addNodes('n1');
    harness
      .expectSchedule(
        400_000,
        'There were no nodes for 40 calls to scheduleOne, but now there is one',
      )
      .toEqual(placed('web', 'n1'));
  });

  it('accepts a real timestamp for `now`, which needs more than 32 bits (rule 8)', () => {
    const start = 1_800_000_000_000;
    const harness = new SchedulerHarness([]);
    harness.addPods(start, 'web');
    harness.schedule(start);
    harness
      .expectSchedule(start + 999, 'The attempt failed 999 ms ago, and the back-off lasts 1000 ms')
      .toBeUndefined();
  });

  it('retries the Pod after its back-off if a plugin fails (rule 9)', () => {
    const broken: SchedulerPlugin = {
      name: 'Disk',
      filter: () => ({ code: 'Error', reasons: ['no answer', 'timeout'] }),
    };
    const cases = [
      [broken, 'running "Disk" filter plugin: no answer, timeout'],
      [
        scorePlugin('Bad', { n1: 1000 }),
        'plugin "Bad" returns an invalid score 1000, it should in the range of [0, 100] after normalizing',
      ],
    ] as const;
    for (const [plugin, message] of cases) {
      const harness = new SchedulerHarness([plugin]);
      harness.addNodes('n1', 'n2');
      harness.addPods(0, 'dev/web');
      expectRetryAfterBackoff(
        harness,
        failed('dev/web', message),
        `The plugin ${plugin.name} fails with a PluginError on every attempt`,
      );
      harness.expectPodsByNode(
        { n1: [], n2: [] },
        'Both attempts failed, so the Pod must not be on a node',
      );
    }
  });

  it('fails the attempt if a plugin fails on one node, even if others are feasible (rule 9)', () => {
    const statusByNode: Record<string, Status> = {
      n1: rejected('full'),
      n3: { code: 'Error', reasons: ['timeout'] },
    };
    const filter = ({ node }: NodeInfo) => statusByNode[node.metadata?.name ?? ''] ?? fits;
    const harness = new SchedulerHarness([
      { name: 'Disk', filter: (_pod, nodeInfo) => filter(nodeInfo) },
    ]);
    harness.addNodes('n1', 'n2', 'n3', 'n4');
    harness.addPods(0, 'web');
    harness
      .expectSchedule(
        0,
        'The plugin Disk rejects n1, accepts n2 and n4, and fails with a PluginError on n3',
      )
      .toEqual(failed('web', 'running "Disk" filter plugin: timeout'));
  });

  it('waits for no event after a plugin fails, even if another node was rejected (rule 9)', () => {
    const disk: SchedulerPlugin = {
      name: 'Disk',
      events: [],
      filter: () => ({ code: 'Error', reasons: ['timeout'] }),
    };
    const harness = new SchedulerHarness([labelPlugin, disk]);
    harness.changeNode('n1', { for: 'other' });
    harness.addNodes('n2');
    harness.addPods(0, 'web');
    harness.schedule(0);
    harness
      .expectSchedule(
        1000,
        'At time 0, Label rejected n1, and Disk failed on n2. The Pod waits only for its back-off, which ends at 1000',
      )
      .toMatchObject({
        reason: 'SchedulerError',
      });
  });

  it('counts every reason from every node in the message (rule 8)', () => {
    const harness = new SchedulerHarness([
      { name: 'Full', filter: () => rejected('No cpu', 'No memory') },
    ]);
    harness.addNodes('n1', 'n2');
    harness.addPods(0, 'web');
    harness
      .expectSchedule(0, 'The plugin Full rejects both nodes, each for two reasons')
      .toEqual(unschedulable('web', '0/2 nodes are available: 2 No cpu, 2 No memory.'));
  });

  it('lets any other error propagate (rule 10)', () => {
    for (const bug of [new RangeError('a bug'), new ApiError({ code: 500, message: 'a bug' })]) {
      const filter = () => {
        throw bug;
      };
      const harness = new SchedulerHarness([{ name: 'Buggy', filter }]);
      harness.addNodes('n1');
      harness.addPods(0, 'web');
      expect(
        thrownBy(() => harness.schedule(0)),
        "The plugin Buggy throws an error that isn't a PluginError. Compared: what scheduleOne throws",
      ).toBe(`${bug.name}: a bug`);
    }
  });

  it('tries a requeued Pod after one that has waited longer (rules 5 and 8)', () => {
    const harness = new SchedulerHarness([]);
    harness.addPods(0, 'a', 'b');
    harness.schedule(5);
    harness.addNodes('n1');
    harness
      .expectSchedule(
        2000,
        'Rule 8: The Pod `b` has been waiting since time 1, and `a` only since its failed attempt at time 5',
      )
      .toEqual(placed('b', 'n1'));
  });

  it("doesn't let a waiting Pod block the others (rule 8)", () => {
    const harness = new SchedulerHarness([labelPlugin]);
    harness.changeNode('n1', { for: 'small' });
    harness.changePod(pod('big', { priority: 9 }), 0);
    harness.addPods(1, 'small');
    harness
      .expectSchedule(2, 'The Pod `big` has the higher priority, but Label rejects it')
      .toEqual(unschedulable('big', '0/1 nodes are available: 1 Not for this Pod.'));
    harness
      .expectSchedule(2, 'The Pod `big` is waiting, so `small` is next')
      .toEqual(placed('small', 'n1'));
    harness.expectSchedule(2, 'The Pod `big` is still waiting').toBeUndefined();
  });
}

/** Checks that an attempt fails, and that it's repeated exactly one second later. */
function expectRetryAfterBackoff(harness: SchedulerHarness, outcome: object, cause: string): void {
  harness.expectSchedule(50, cause).toEqual(outcome);
  const note = `${cause}, so the Pod must be requeued with [] at time 50 and wait only for its back-off, which ends at 1050`;
  harness.expectSchedule(1049, note).toBeUndefined();
  harness
    .expectSchedule(
      1050,
      `${note}. That retry fails in the same way. A Pod that isn't requeued is never retried`,
    )
    .toEqual(outcome);
}
