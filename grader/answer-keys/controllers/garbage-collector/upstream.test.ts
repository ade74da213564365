import type {
  ConfigMap,
  Informer,
  KubernetesObject,
  OwnerReference,
  ResourceName,
} from 'course/kit';
import { describe, expect, it } from 'vitest';
import { FakeCluster } from '#suite';
import { GarbageCollector, OwnershipGraph } from './reference.ts';
import {
  type CollectionCase,
  conflictCases,
  type FinalState,
  type GraphEvent,
  graphCases,
  integrationCases,
  type OwnerText,
  type SeedObject,
} from './upstream-cases.ts';

describe('the reference solution passes the upstream Kubernetes tests', () => {
  for (const [title, events] of Object.entries(graphCases))
    it.each(events.map((_, i) => events.slice(0, i + 1)))(
      `TestProcessEvent, ${title}: event %#`,
      (...eventsSoFar) => checkGraph(eventsSoFar),
    );

  for (const each of [...conflictCases, ...integrationCases])
    it(each.title, () => {
      const { finalStates, owners } = runCase(each);
      expect(finalStates).toEqual(each.finalStates);
      if (each.owners) expect(owners).toMatchObject(each.owners);
    });
});

/** Applies the events, then checks that both lookups reflect them, whatever their order. */
function checkGraph(events: readonly GraphEvent[]): void {
  const graph = new OwnershipGraph();
  const expected = new Map<string, readonly string[]>();
  for (const [uid, ...owners] of events) {
    graph.setOwners(uid, owners);
    expected.set(uid, owners);
  }
  for (const uid of ['1', '2', '3', '4']) {
    expect(graph.ownersOf(uid)).toEqual(expected.get(uid) ?? []);
    const dependents = [...expected].filter(([, owners]) => owners.includes(uid));
    expect(graph.dependentsOf(uid).sort()).toEqual(dependents.map(([each]) => each).sort());
  }
}

function runCase({ objects, deletes }: CollectionCase) {
  const cluster = new FakeCluster();
  const queue = cluster.queue();
  const ids = objects.map(parseId);
  for (const [i, { resource, ...id }] of ids.entries())
    cluster.server.place(resource, createObject(id, objects[i]!));
  const resources = [...new Set(ids.map(({ resource }) => resource))];
  const informers = Object.fromEntries(
    resources.map((name) => [name, cluster.informer(name) as unknown as Informer]),
  );
  const controller = new GarbageCollector({ client: cluster.client, queue, informers });
  const drainQueue = () => {
    while (cluster.work({ controller, queue }));
  };
  for (const { resource } of ids) {
    cluster.informer(resource).deliver(1);
    drainQueue();
  }
  if (deletes) {
    const [name, propagationPolicy] = deletes;
    const { resource, namespace } = ids.find((each) => each.name === name)!;
    cluster.server.delete(resource, namespace, name, propagationPolicy && { propagationPolicy });
  }
  cluster.run(10_000, { controller, queue });
  const remaining = ids.map(({ resource, namespace, name }) =>
    cluster.server
      .list(resource, namespace)
      .items.find((each) => (each as KubernetesObject).metadata?.name === name),
  ) as (KubernetesObject | undefined)[];
  const ownerNames = (each?: KubernetesObject) =>
    (each?.metadata?.ownerReferences ?? []).map(({ name }) => name);
  return {
    finalStates: remaining.map(finalStateOf),
    owners: Object.fromEntries(ids.map(({ name }, i) => [name, ownerNames(remaining[i])])),
  };
}

function finalStateOf(object: KubernetesObject | undefined): FinalState {
  if (!object) return 'gone';
  return object.metadata?.deletionTimestamp ? 'ending' : 'there';
}

function parseId({ id }: SeedObject) {
  const [resource, path = '', uid = ''] = id.split(' ');
  const [name = '', namespace = ''] = path.split('/').reverse();
  return { resource: resource as ResourceName, namespace, name, uid };
}

function createObject(
  { namespace, name, uid }: Omit<ReturnType<typeof parseId>, 'resource'>,
  { owners = [], blocks = [], finalizers }: SeedObject,
): ConfigMap {
  const ownerReferences = [
    ...blocks.map((each) => ({ ...parseOwner(each), blockOwnerDeletion: true })),
    ...owners.map(parseOwner),
  ];
  return {
    metadata: {
      name,
      uid,
      ownerReferences,
      ...(namespace && { namespace }),
      ...(finalizers && { finalizers: [...finalizers] }),
    },
  };
}

function parseOwner(text: OwnerText): OwnerReference {
  const [type = '', name = '', uid = ''] = text.split(' ');
  const lastSlash = type.lastIndexOf('/');
  return { apiVersion: type.slice(0, lastSlash), kind: type.slice(lastSlash + 1), name, uid };
}
