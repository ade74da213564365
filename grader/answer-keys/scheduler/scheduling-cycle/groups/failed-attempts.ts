import {
  ApiError,
  type NodeInfo,
  type SchedulerPlugin,
  type SchedulingEvent,
  type Status,
} from 'course/kit';
import { expect, it } from 'vitest';
import { fits, labelPlugin, pod, podLimitPlugin, rejected, scorePlugin } from '../objects.ts';
import { failed, placed, thrownBy, unschedulable, World } from '../world.ts';

/** Checks that a Pod without a node waits in the queue for the right thing. */
export function checkFailedAttempts(): void {
  const full = '0/1 nodes are available: 1 Too many pods.';

  it("holds back a Pod that doesn't fit anywhere until there is room (rule 8)", () => {
    const world = new World([podLimitPlugin(1)]);
    world.addNodes('n1');
    world.changePod(pod('old', { nodeName: 'n1' }));
    world.addPods(0, 'dev/web');
    expect(world.schedule(0)).toEqual(unschedulable('dev/web', full));
    expect(world.schedule(60_000), 'A minute later, nothing has happened').toBeUndefined();
    world.deletePod('old');
    expect(world.schedule(60_000), 'The Pod named old is gone').toEqual(placed('dev/web', 'n1'));
  });

  it('waits only for events that matter to the plugins that rejected the Pod (rule 8)', () => {
    const world = new World([labelPlugin, podLimitPlugin(0)]);
    world.changeNode('n1', { for: 'other' });
    world.addPods(0, 'web');
    expect(world.schedule(0)).toEqual(
      unschedulable('web', '0/1 nodes are available: 1 Not for this Pod.'),
    );
    world.changePod(pod('old', { nodeName: 'n1' }), 1);
    world.deletePod('old');
    expect(world.schedule(5000), 'Only Room waits for Pod deletions').toBeUndefined();
    world.changeNode('n1', { for: 'web' });
    expect(world.schedule(5000), 'Label waits for node changes').toEqual(
      unschedulable('web', full),
    );
    world.changeNode('n1', { for: 'web', more: 'yes' });
    expect(
      world.schedule(60_000),
      'Only Room rejected the Pod in the last attempt',
    ).toBeUndefined();
    world.changePod(pod('old', { nodeName: 'n1' }), 60_001);
    world.deletePod('old');
    expect(world.schedule(60_002), 'Room waits for Pod deletions').toEqual(
      unschedulable('web', full),
    );
  });

  it('records every plugin that rejected the Pod (rule 8)', () => {
    const world = new World([labelPlugin, podLimitPlugin(0)]);
    world.changeNode('n1', { for: 'other' });
    world.addNodes('n2', 'n3');
    world.addPods(0, 'web');
    expect(world.schedule(0)).toEqual(
      unschedulable('web', '0/3 nodes are available: 1 Not for this Pod, 2 Too many pods.'),
    );
    world.changePod(pod('old', { nodeName: 'n2' }), 1);
    world.deletePod('old');
    expect(world.schedule(1000), 'Room rejected n2 and n3').toMatchObject({
      reason: 'Unschedulable',
    });
    world.changeNode('n1', { for: 'other', more: 'yes' });
    expect(world.schedule(3000), 'Label rejected n1').toMatchObject({ reason: 'Unschedulable' });
  });

  it('records the last of many plugins that rejected the Pod (rule 8)', () => {
    const refuse = (name: string, ...events: SchedulingEvent[]): SchedulerPlugin => ({
      name: `Refuses ${name}`,
      events,
      filter: (_pod, { node }) => (node.metadata?.name === name ? rejected('Not here') : fits),
    });
    const world = new World([refuse('n1'), refuse('n2'), refuse('n3', 'NodeAdd')]);
    world.addNodes('n1', 'n2', 'n3');
    world.addPods(0, 'web');
    world.schedule(0);
    world.addNodes('n4');
    expect(world.schedule(1000), 'The last plugin waits for new nodes').toEqual(
      placed('web', 'n4'),
    );
  });

  it('retries the Pod after its back-off if there are no nodes (rule 8)', () => {
    const world = new World([podLimitPlugin(1)]);
    world.addPods(0, 'web');
    const sorry = unschedulable('web', 'no nodes available to schedule pods');
    expect([50, 1049, 1050].map((now) => world.schedule(now))).toEqual([sorry, undefined, sorry]);
  });

  it('keeps retrying a Pod however often it has failed (rule 8)', () => {
    const world = new World([]);
    world.addPods(0, 'web');
    world.repeatCycle(40);
    world.addNodes('n1');
    expect(world.schedule(400_000), 'A node finally appears').toEqual(placed('web', 'n1'));
  });

  it('accepts a real timestamp for `now`, which needs more than 32 bits (rule 8)', () => {
    const start = 1_800_000_000_000;
    const world = new World([]);
    world.addPods(start, 'web');
    world.schedule(start);
    expect(world.schedule(start + 999), 'The back-off lasts one second').toBeUndefined();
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
      const world = new World([plugin]);
      world.addNodes('n1', 'n2');
      world.addPods(0, 'dev/web');
      const error = failed('dev/web', message);
      expect([50, 1049, 1050].map((now) => world.schedule(now))).toEqual([error, undefined, error]);
      expect(world.listPlaces(), 'No Pod is assumed').toEqual({ n1: [], n2: [] });
    }
  });

  it('fails the attempt if a plugin fails on one node, even if others are feasible (rule 9)', () => {
    const by: Record<string, Status> = {
      n1: rejected('full'),
      n3: { code: 'Error', reasons: ['timeout'] },
    };
    const filter = ({ node }: NodeInfo) => by[node.metadata?.name ?? ''] ?? fits;
    const world = new World([{ name: 'Disk', filter: (_pod, nodeInfo) => filter(nodeInfo) }]);
    world.addNodes('n1', 'n2', 'n3', 'n4');
    world.addPods(0, 'web');
    expect(world.schedule(0)).toEqual(failed('web', 'running "Disk" filter plugin: timeout'));
  });

  it('waits for no event after a plugin fails, even if another node was rejected (rule 9)', () => {
    const disk: SchedulerPlugin = {
      name: 'Disk',
      events: [],
      filter: () => ({ code: 'Error', reasons: ['timeout'] }),
    };
    const world = new World([labelPlugin, disk]);
    world.changeNode('n1', { for: 'other' });
    world.addNodes('n2');
    world.addPods(0, 'web');
    world.schedule(0);
    expect(world.schedule(1000), 'After its back-off').toMatchObject({ reason: 'SchedulerError' });
  });

  it('counts every reason from every node in the message (rule 8)', () => {
    const world = new World([{ name: 'Full', filter: () => rejected('No cpu', 'No memory') }]);
    world.addNodes('n1', 'n2');
    world.addPods(0, 'web');
    expect(world.schedule(0)).toEqual(
      unschedulable('web', '0/2 nodes are available: 2 No cpu, 2 No memory.'),
    );
  });

  it('lets any other error propagate (rule 10)', () => {
    for (const bug of [new RangeError('a bug'), new ApiError({ code: 500, message: 'a bug' })]) {
      const filter = () => {
        throw bug;
      };
      const world = new World([{ name: 'Buggy', filter }]);
      world.addNodes('n1');
      world.addPods(0, 'web');
      expect(thrownBy(() => world.schedule(0))).toBe(`${bug.name}: a bug`);
    }
  });

  it('tries a requeued Pod after one that has waited longer (rules 5 and 8)', () => {
    const world = new World([]);
    world.addPods(0, 'a', 'b');
    world.schedule(5);
    world.addNodes('n1');
    expect(world.schedule(2000), 'b has been waiting since time 1, and a since time 5').toEqual(
      placed('b', 'n1'),
    );
  });

  it("doesn't let a waiting Pod block the others (rule 8)", () => {
    const world = new World([labelPlugin]);
    world.changeNode('n1', { for: 'small' });
    world.changePod(pod('big', { priority: 9 }), 0);
    world.addPods(1, 'small');
    expect([2, 2, 2].map((now) => world.schedule(now))).toEqual([
      unschedulable('big', '0/1 nodes are available: 1 Not for this Pod.'),
      placed('small', 'n1'),
      undefined,
    ]);
  });
}
