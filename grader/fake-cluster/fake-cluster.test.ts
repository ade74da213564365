import { ApiError, type Controller, keyOf, splitKey } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { FakeCluster } from './fake-cluster.ts';

const internalError = new ApiError({ code: 500, reason: 'InternalError', message: 'broken' });

/** Registers a Pod event handler and returns the array that it logs to. */
function logPodEvents(cluster: FakeCluster): string[] {
  const events: string[] = [];
  cluster.informer('pods').addEventHandler({
    onAdd: (pod, initial) => events.push(`add ${pod.metadata.name}${initial ? ' (initial)' : ''}`),
    onUpdate: (before, after) => events.push(`${before.status?.phase} to ${after.status?.phase}`),
    onDelete: (pod) =>
      events.push('lastKnown' in pod ? `missed ${pod.key}` : `delete ${pod.metadata.name}`),
  });
  return events;
}

const pod = (name: string) => ({ metadata: { name } });

describe('informers', () => {
  it('lag until their events are delivered', () => {
    const cluster = new FakeCluster();
    const events = logPodEvents(cluster);
    const pods = cluster.informer('pods');
    cluster.server.create('pods', pod('a'));
    expect([pods.hasSynced(), pods.list(), cluster.informer('pods') === pods]).toEqual([
      false,
      [],
      true,
    ]);
    expect(cluster.deliver()).toBe(1);
    expect([pods.hasSynced(), pods.get('default', 'a')?.metadata.name]).toEqual([true, 'a']);
    cluster.server.create('pods', pod('b'));
    cluster.runPods();
    expect(pods.deliver(1)).toBe(1);
    expect(pods.list().map((each) => each.status?.phase)).toEqual(['Pending', 'Pending']);
    cluster.deliver('pods');
    cluster.server.delete('pods', 'default', 'b', { gracePeriodSeconds: 0 });
    cluster.deliver('nodes');
    expect(events).toContain('Pending to Running');
    expect(pods.list('other')).toEqual([]);
    cluster.deliver();
    expect([events[0], events[1], events.at(-1)]).toEqual(['add a (initial)', 'add b', 'delete b']);
  });

  it('report a relist as tombstones and updates', () => {
    const cluster = new FakeCluster();
    const events = logPodEvents(cluster);
    for (const name of ['a', 'b']) cluster.server.create('pods', pod(name));
    cluster.deliver();
    cluster.server.delete('pods', 'default', 'a');
    cluster.server.create('pods', pod('c'));
    cluster.informer('pods').relist();
    expect(events.slice(2)).toEqual(['missed default/a', 'Pending to Pending', 'add c']);
    expect(cluster.deliver()).toBe(0);
  });

  it('replay existing objects to a handler that is added late', () => {
    const cluster = new FakeCluster();
    cluster.server.create('pods', pod('a'));
    cluster.informer('pods').deliver();
    expect(logPodEvents(cluster)).toEqual(['add a (initial)']);
  });
});

describe('writes', () => {
  it('are recorded when a controller makes them, not when the test does', () => {
    const { client, server, writes } = new FakeCluster();
    server.create('pods', pod('a'));
    client.create('pods', { metadata: { generateName: 'web-' } });
    client.delete('pods', 'default', 'a');
    expect(() => client.bind('default', 'a', 'n')).toThrow('not found');
    expect(writes.map(({ verb, refused }) => `${verb} ${refused ?? 'done'}`)).toEqual([
      'create done',
      'delete done',
      'bind 404',
    ]);
    expect([writes[0]!.key, writes[1]!.key]).toEqual([
      keyOf(server.list('pods').items[0]!),
      'default/a',
    ]);
  });

  it('fail as planned: the nth one, every one, or only the response', () => {
    const cluster = new FakeCluster();
    const create = (name: string) => {
      try {
        return cluster.client.create('pods', pod(name)).metadata.name;
      } catch (error) {
        return (error as Error).message;
      }
    };
    cluster.fail({ verb: 'create', resource: 'pods', nth: 3, error: internalError });
    expect(['a', 'b', 'c', 'd'].map(create)).toEqual(['a', 'b', 'broken', 'd']);
    cluster.fail({ verb: 'create', resource: 'pods', error: internalError, done: true });
    expect(['e', 'f'].map(create)).toEqual(['broken', 'broken']);
    cluster.heal();
    expect(create('g')).toBe('g');
    expect(
      cluster.server
        .list('pods')
        .items.map(({ metadata }) => metadata.name)
        .join(''),
    ).toBe('abdefg');
    expect(cluster.takeWrites().filter(({ refused }) => refused === 500)).toHaveLength(3);
    expect(cluster.writes).toEqual([]);
  });
});

/** Creates a controller that adds the label `seen` to every Pod and requeues it after a second. */
function createLabeler(cluster: FakeCluster): {
  controller: Controller;
  queue: ReturnType<FakeCluster['queue']>;
} {
  const queue = cluster.queue();
  const pods = cluster.informer('pods');
  pods.addEventHandler({
    onAdd: (each) => queue.add(keyOf(each)),
    onUpdate: (_, each) => queue.add(keyOf(each)),
  });
  const controller: Controller = {
    sync(key) {
      const { namespace, name } = splitKey(key);
      const patch = { metadata: { labels: { seen: 'yes' } } };
      if (pods.get(namespace, name)?.metadata.labels?.seen) return undefined;
      cluster.client.patch('pods', namespace, name, { type: 'merge', patch });
      return { requeueAfterMs: 1000 };
    },
  };
  return { controller, queue };
}

describe('controllers', () => {
  it('run until the cluster settles', () => {
    const cluster = new FakeCluster();
    const worker = createLabeler(cluster);
    for (const name of ['a', 'b']) cluster.server.create('pods', pod(name));
    cluster.settle(worker);
    expect(cluster.server.list('pods', '', { labelSelector: 'seen=yes' }).items).toHaveLength(2);
    expect(cluster.work(worker)).toBeUndefined();
    expect(worker.queue.nextDueInMs()).toBe(1000);
  });

  it('retry a rejected write after a backoff', () => {
    const cluster = new FakeCluster();
    const worker = createLabeler(cluster);
    cluster.fail({ verb: 'patch', resource: 'pods', nth: 1, error: internalError });
    cluster.server.create('pods', pod('a'));
    cluster.settle(worker);
    expect([cluster.writes.length, worker.queue.numRequeues('default/a')]).toEqual([1, 1]);
    cluster.run(5, worker);
    expect([cluster.writes.length, worker.queue.numRequeues('default/a')]).toEqual([2, 0]);
  });

  it("throw any error that isn't an ApiError, because it is a bug in the controller", () => {
    const cluster = new FakeCluster();
    const queue = cluster.queue();
    queue.add('a');
    const controller = {
      sync: () => {
        throw new TypeError('x is not a function');
      },
    };
    expect(() => cluster.settle({ controller, queue })).toThrow(TypeError);
  });

  it('fail the test if they never converge', () => {
    const cluster = new FakeCluster();
    const queue = cluster.queue();
    queue.add('a');
    const controller: Controller = { sync: (key) => void queue.add(key) as undefined };
    expect(() => cluster.settle({ controller, queue })).toThrow("don't converge");
  });

  it('record Events', () => {
    const cluster = new FakeCluster();
    const object = cluster.server.create('replicasets', { metadata: { name: 'web' } });
    cluster.events.event(object, 'Normal', 'Tested', 'it works');
    expect(cluster.told).toEqual([
      { about: 'ReplicaSet default/web', type: 'Normal', reason: 'Tested', message: 'it works' },
    ]);
  });
});

it('runPods starts Pending Pods and removes terminating ones', () => {
  const cluster = new FakeCluster();
  cluster.server.create('pods', pod('a'));
  cluster.runPods('n');
  const [running] = cluster.server.list('pods').items;
  expect([running?.spec?.nodeName, running?.status?.phase]).toEqual(['n', 'Running']);
  expect(running?.status?.conditions?.at(-1)).toMatchObject({ type: 'Ready', status: 'True' });
  cluster.server.delete('pods', 'default', 'a');
  cluster.runPods();
  expect(cluster.server.list('pods').items).toEqual([]);
});
