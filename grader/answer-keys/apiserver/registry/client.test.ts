import {
  ApiError,
  apiResources,
  type Client,
  manualClock,
  type Patcher,
  RegistryClient,
  type ResourceName,
  type ResourceRegistry,
  seededRandom,
  type Unstructured,
} from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { catchApiError, matchesSelectors, pods, TestEtcd } from './fixtures.ts';
import { Registry } from './reference.ts';

/** The kit's client, backed by one etcd and one reference registry per resource. */
class Cluster {
  readonly etcd = new TestEtcd();
  readonly clock = manualClock();
  readonly client: Client;
  readonly #registries = new Map<string, ResourceRegistry>();
  #uids = 0;

  constructor(patcher?: Patcher) {
    const registryOf = (resource: ResourceName) => this.#registryOf(resource);
    this.client = new RegistryClient({
      registryOf,
      clock: this.clock,
      ...(patcher && { patcher }),
    });
  }

  #registryOf(resource: ResourceName): ResourceRegistry {
    const cached = this.#registries.get(resource);
    if (cached) return cached;
    const registry = new Registry(
      resource === 'pods' ? pods : { resource: apiResources[resource] },
      {
        store: this.etcd,
        clock: this.clock,
        matches: matchesSelectors,
        random: seededRandom(1),
        newUid: () => `u${++this.#uids}`,
      },
    );
    this.#registries.set(resource, registry);
    return registry;
  }
}

/** Applies a shallow merge patch to an object's metadata. */
const mergeMetadata: Patcher = (object, { patch }) => ({
  ...object,
  metadata: { ...object.metadata, ...(patch as Unstructured).metadata },
});

const pod = (name: string) => ({ metadata: { name }, spec: { containers: [] } });

describe('RegistryClient', () => {
  let cluster: Cluster;
  let client: Client;
  beforeEach(() => {
    cluster = new Cluster(mergeMetadata);
    client = cluster.client;
  });

  it('stores each resource separately, with one shared sequence of revisions', () => {
    client.create('nodes', { metadata: { name: 'n1' } });
    client.create('pods', pod('a'));
    client.create('deployments', { metadata: { name: 'a' } });
    const versions = [
      client.get('nodes', '', 'n1'),
      client.get('pods', 'default', 'a'),
      client.get('deployments', 'default', 'a'),
    ].map(({ metadata }) => metadata.resourceVersion);
    expect(versions).toEqual(['2', '3', '4']);
    expect(client.list('pods').items.map(({ metadata }) => metadata.name)).toEqual(['a']);
  });

  it("delivers the client's writes to a watch", () => {
    const watch = client.watch('pods', '', {});
    const created = client.create('pods', pod('a'));
    client.updateStatus('pods', { ...created, status: { phase: 'Running' } });
    client.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    expect(watch.drain().map(({ type }) => type)).toEqual(['ADDED', 'MODIFIED', 'DELETED']);
  });

  it('assigns a node and sets the PodScheduled condition on bind', () => {
    client.create('pods', pod('a'));
    client.bind('default', 'a', 'n1');
    expect(client.get('pods', 'default', 'a')).toMatchObject({
      spec: { nodeName: 'n1' },
      status: {
        conditions: [
          {
            type: 'PodScheduled',
            status: 'True',
            lastTransitionTime: '2025-01-01T00:00:00Z',
          },
        ],
      },
    });
  });

  it('rejects binding a Pod that is already bound, being deleted or missing', () => {
    client.create('pods', pod('a'));
    client.bind('default', 'a', 'n1');
    client.create('pods', pod('b'));
    client.delete('pods', 'default', 'b');
    const messages = ['a', 'b', 'c'].map(
      (name) => catchApiError(() => client.bind('default', name, 'n2'), `bind ${name}`).message,
    );
    expect(messages).toEqual([
      'Operation cannot be fulfilled on pods/binding "a": pod a is already assigned to node "n1"',
      'Operation cannot be fulfilled on pods/binding "b": pod b is being deleted, cannot be assigned to a host',
      'pods "c" not found',
    ]);
  });

  it('retries a patch on the new state after a concurrent write', () => {
    client.create('pods', pod('a'));
    const key = '/registry/pods/default/a';
    cluster.etcd.beforeNextTxn(() => {
      const stored = JSON.parse(cluster.etcd.range(key).kvs[0]?.value ?? '{}');
      cluster.etcd.put(key, JSON.stringify({ ...stored, data: 'others' }));
    });
    const labels = { app: 'x' };
    const patch = { type: 'merge', patch: { metadata: { labels } } } as const;
    expect(client.patch('pods', 'default', 'a', patch)).toMatchObject({
      data: 'others',
      metadata: { labels },
    });
  });

  it('rejects a patch with a stale resourceVersion with 409', () => {
    client.create('pods', pod('a'));
    const patch = { type: 'merge', patch: { metadata: { resourceVersion: '1' } } } as const;
    expect(catchApiError(() => client.patch('pods', 'default', 'a', patch), 'patch').code).toBe(
      409,
    );
  });

  it('rejects a patch with 405 if no patcher is configured', () => {
    const { client: withoutPatcher } = new Cluster();
    const patch = { type: 'merge', patch: {} } as const;
    expect(() => withoutPatcher.patch('pods', 'default', 'a', patch)).toThrow(ApiError);
    expect(
      catchApiError(() => withoutPatcher.patch('pods', 'default', 'a', patch), 'patch').code,
    ).toBe(405);
  });
});
