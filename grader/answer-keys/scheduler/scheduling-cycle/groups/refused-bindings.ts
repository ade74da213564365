import { ApiError, apiResources, conflict, type SchedulerPlugin } from 'course/kit';
import { expect, it } from 'vitest';
import { fits, labelPlugin, pod, podLimitPlugin, rejected, scorePlugin } from '../objects.ts';
import { failed, placed, thrownBy, unschedulable, World } from '../world.ts';

/** Checks that a refused binding frees the node and brings the Pod back into the queue. */
export function checkRefusedBindings(): void {
  const taken = (key: string) => {
    const name = key.replace(/^.*\//, '');
    return conflict(apiResources.pods, name, `pod ${name} is already assigned to node "n9"`);
  };
  /** Refuses the first binding and no other. */
  const refuseOnce = () => {
    let refusals = 1;
    return (name: string) => (refusals-- > 0 ? taken(name) : undefined);
  };

  it('frees the node and retries the Pod after its back-off (rule 13)', () => {
    const world = new World([podLimitPlugin(1)], refuseOnce());
    world.addNodes('n1');
    world.addPods(0, 'dev/a');
    world.schedule(0);
    expect(world.bind(5)).toEqual(failed('dev/a', taken('dev/a').message));
    expect(world.listPlaces()).toEqual({ n1: [] });
    expect(world.bind(6), 'The Pod is no longer assumed').toBeUndefined();
    expect([1004, 1005].map((now) => world.schedule(now))).toEqual([
      undefined,
      placed('dev/a', 'n1'),
    ]);
    expect(world.bind(1006)).toEqual(placed('dev/a', 'n1'));
    expect(world.bindings, 'The calls to `bind`').toEqual(['dev/a to n1', 'dev/a to n1']);
  });

  it('can pick a different node on the next attempt (rules 7 and 13)', () => {
    const nodeName: SchedulerPlugin = {
      name: 'NodeName',
      filter: ({ spec }, { node }) =>
        [undefined, '', node.metadata?.name].includes(spec?.nodeName)
          ? fits
          : rejected('Wrong node'),
    };
    const world = new World([nodeName, podLimitPlugin(1)], refuseOnce());
    world.addNodes('n1');
    world.addPods(0, 'a');
    world.schedule(0);
    world.bind(1);
    world.changePod(pod('other', { nodeName: 'n1' }), 2);
    world.addNodes('n2');
    expect(world.schedule(5000), 'n1 is full, and n2 is new').toEqual(placed('a', 'n2'));
  });

  it('can pick the same node on the next attempt (rules 6 and 13)', () => {
    const world = new World([scorePlugin('LikesN1', { n1: 100 })], refuseOnce());
    world.addNodes('n1', 'n2');
    world.addPods(0, 'a');
    world.schedule(0);
    world.bind(1);
    expect(world.schedule(5000), 'n1 still has the highest score').toEqual(placed('a', 'n1'));
  });

  it('keeps retrying a Pod however often its binding is rejected (rule 13)', () => {
    const world = new World([], taken);
    world.addNodes('n1');
    world.addPods(0, 'a');
    world.repeatCycle(20);
    expect(world.bindings.length, 'Calls to `bind`').toBe(20);
  });

  it("retries a Pod that didn't fit once the slot is freed (rule 13)", () => {
    const world = new World([podLimitPlugin(1)], refuseOnce());
    world.addNodes('n1');
    world.addPods(0, 'a', 'b');
    expect(world.schedule(2)).toEqual(placed('a', 'n1'));
    expect(world.schedule(2)).toMatchObject({ reason: 'Unschedulable' });
    world.bind(3);
    expect(world.schedule(1002)).toEqual(placed('b', 'n1'));
  });

  it('counts each rejection as a failed attempt, so the back-off grows (rule 13)', () => {
    const world = new World([labelPlugin], taken);
    world.addNodes('n1');
    world.addPods(0, 'a');
    for (const now of [0, 1000]) {
      world.schedule(now);
      world.bind(now);
    }
    expect([2999, 3000].map((now) => world.schedule(now))).toEqual([undefined, placed('a', 'n1')]);
  });

  it('treats every apiserver error as a rejection, not just a conflict (rule 13)', () => {
    const codes = [400, 401, 403, 404, 422, 429, 500, 503, 504];
    let error: ApiError;
    const world = new World([], () => error);
    world.addNodes('n1');
    world.addPods(0, 'a');
    world.schedule(0);
    for (const [i, code] of codes.entries()) {
      error = new ApiError({ code, message: `error ${code}` });
      expect(world.bind(i * 10_000)).toEqual(failed('a', error.message));
      expect(world.bindings.length, 'Calls to `bind`, one for each `bindOne`').toBe(i + 1);
      expect(world.listPlaces(), "The Pod isn't on its node").toEqual({ n1: [] });
      expect(world.schedule((i + 1) * 10_000), 'After its back-off').toEqual(placed('a', 'n1'));
    }
  });

  it('lets any other error propagate (rule 14)', () => {
    const world = new World([], () => new RangeError('a bug'));
    world.addNodes('n1');
    world.addPods(0, 'a');
    world.schedule(0);
    expect(thrownBy(() => world.bind(0))).toBe('RangeError: a bug');
  });

  it('binds a requeued Pod after those that were assumed in the meantime (rules 11 and 13)', () => {
    const world = new World([], refuseOnce());
    world.addNodes('n1');
    world.addPods(0, 'a', 'b');
    world.schedule(2);
    world.schedule(2);
    world.bind(3);
    world.addPods(4, 'c');
    for (const now of [5, 1003]) world.schedule(now);
    for (const now of [1004, 1004, 1004]) world.bind(now);
    expect(world.bindings, 'The calls to `bind`').toEqual([
      'a to n1',
      'b to n1',
      'c to n1',
      'a to n1',
    ]);
  });

  it('handles a Deployment that outgrows its cluster until a node is added', () => {
    const world = new World([podLimitPlugin(2)]);
    world.addNodes('n1');
    world.addPods(0, 'w1', 'w2', 'w3', 'w4');
    const full = '0/1 nodes are available: 1 Too many pods.';
    expect([10, 10, 10, 10].map((now) => world.schedule(now))).toEqual([
      placed('w1', 'n1'),
      placed('w2', 'n1'),
      unschedulable('w3', full),
      unschedulable('w4', full),
    ]);
    for (const now of [20, 20]) world.bind(now);
    world.addNodes('n2');
    expect([1009, 1010, 1010].map((now) => world.schedule(now))).toEqual([
      undefined,
      placed('w3', 'n2'),
      placed('w4', 'n2'),
    ]);
    for (const now of [1011, 1011]) world.bind(now);
    expect(world.bindings, 'The calls to `bind`').toEqual([
      'w1 to n1',
      'w2 to n1',
      'w3 to n2',
      'w4 to n2',
    ]);
  });

  it('handles another scheduler getting there first', () => {
    const world = new World([podLimitPlugin(1)], (name) =>
      name === 'a' ? taken(name) : undefined,
    );
    world.addNodes('n1');
    world.addPods(0, 'a');
    expect(world.schedule(1)).toEqual(placed('a', 'n1'));
    expect(world.bind(2)).toMatchObject({ reason: 'SchedulerError' });
    world.addNodes('n9');
    world.changePod(pod('a', { nodeName: 'n9' }), 3);
    world.addPods(4, 'b');
    expect(world.schedule(5000), 'a has a node, so b is next').toEqual(placed('b', 'n1'));
    world.bind(5000);
    expect(world.schedule(10_000)).toBeUndefined();
    expect(world.listPlaces()).toEqual({ n1: ['b'], n9: ['a'] });
  });
}
