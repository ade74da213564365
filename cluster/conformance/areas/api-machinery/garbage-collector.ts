import type {
  KubernetesObject,
  ObjectMeta,
  OwnerReference,
  PodSpec,
  ResourceName,
} from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { pause } from '../../pods.ts';
import {
  makeReplicationController,
  startReplicationController,
} from '../../replication-controllers.ts';

const suspect = 'controllers/garbage-collector';
const replicas = 10;

const idle: PodSpec = {
  terminationGracePeriodSeconds: 0,
  containers: [{ name: 'main', image: pause }],
};

/** Upstream: test/e2e/apimachinery/garbage_collector.go. */
export const garbageCollectorChecks: readonly ConformanceCheck[] = [
  {
    name: 'Garbage collector should delete pods created by rc when not orphaning',
    suspect,
    async look(cluster) {
      await cluster.create('replicationcontrollers', makeReplicationController('web', 2, idle));
      await cluster.eventually(async () => (await list(cluster, 'pods')).length > 0, true);
      await remove(cluster, 'replicationcontrollers', 'Background');
      await awaitCount(cluster, 'replicationcontrollers', 0);
      await awaitCount(cluster, 'pods', 0);
    },
  },
  {
    name: 'Garbage collector should orphan pods created by rc if delete options say so',
    suspect,
    async look(cluster) {
      await startReplicationController(cluster, makeReplicationController('web', replicas, idle));
      await remove(cluster, 'replicationcontrollers', 'Orphan');
      await awaitCount(cluster, 'replicationcontrollers', 0);
      cluster.expect(await listOwners(cluster, 'pods'), Array(replicas).fill([]));
    },
  },
  {
    name: 'Garbage collector should delete RS created by deployment when not orphaning',
    suspect,
    async look(cluster) {
      await startDeployment(cluster);
      await remove(cluster, 'deployments', 'Background');
      await awaitCount(cluster, 'deployments', 0);
      await awaitCount(cluster, 'replicasets', 0);
      await awaitCount(cluster, 'pods', 0);
    },
  },
  {
    name: 'Garbage collector should orphan RS created by deployment when deleteOptions.PropagationPolicy is Orphan',
    suspect,
    async look(cluster) {
      await startDeployment(cluster);
      await awaitCount(cluster, 'pods', 2);
      await remove(cluster, 'deployments', 'Orphan');
      await awaitCount(cluster, 'deployments', 0);
      cluster.expect(await listOwners(cluster, 'replicasets'), [[]]);
      cluster.expect((await list(cluster, 'pods')).length, 2);
    },
  },
  {
    name: 'Garbage collector should keep the rc around until all its pods are deleted if the deleteOptions says so',
    suspect,
    async look(cluster) {
      await startReplicationController(cluster, makeReplicationController('web', replicas, idle));
      await remove(cluster, 'replicationcontrollers', 'Foreground');
      await awaitCount(cluster, 'replicationcontrollers', 0);
      cluster.expect((await list(cluster, 'pods')).length, 0);
    },
  },
  {
    name: "Garbage collector should not delete dependents that have both valid owner and owner that's waiting for dependents to be deleted",
    suspect,
    async look(cluster) {
      const other = await startReplicationController(
        cluster,
        makeReplicationController('other', 0, idle),
      );
      await startReplicationController(cluster, makeReplicationController('web', replicas, idle));
      const kept = (await list(cluster, 'pods')).slice(0, replicas / 2);
      for (const { name } of kept) await addOwner(cluster, name!, refer(other));
      await remove(cluster, 'replicationcontrollers', 'Foreground');
      await awaitCount(cluster, 'replicationcontrollers', 1);
      cluster.expect(await listOwners(cluster, 'pods'), Array(kept.length).fill(['other']));
      const going = (await list(cluster, 'pods')).filter((each) => each.deletionTimestamp);
      cluster.expect(going, []);
    },
  },
  {
    name: 'Garbage collector should not be blocked by dependency circle',
    suspect,
    async look(cluster) {
      const names = ['web', 'second', 'third'];
      const pods = [];
      for (const name of names)
        pods.push(await cluster.create('pods', { metadata: { name }, spec: idle }));
      for (const [i, name] of names.entries()) {
        const owner = refer(pods.at(i - 1));
        await addOwner(cluster, name, { ...owner, controller: true, blockOwnerDeletion: true });
      }
      await remove(cluster, 'pods', 'Foreground');
      await awaitCount(cluster, 'pods', 0);
    },
  },
];

async function startDeployment(cluster: ConformanceClient): Promise<void> {
  const { metadata, spec } = makeReplicationController('web', 2, idle);
  const selector = { matchLabels: spec?.selector };
  await cluster.create('deployments', { metadata, spec: { ...spec, selector } });
  await awaitCount(cluster, 'replicasets', 1);
}

/** Deletes `web`, if it is still the one that was made. */
async function remove(
  cluster: ConformanceClient,
  resource: ResourceName,
  propagationPolicy: string,
): Promise<void> {
  const url = cluster.url(resource, 'web');
  const { uid } = (await cluster.get(url)).metadata;
  await cluster.request('DELETE', url, { propagationPolicy, preconditions: { uid } });
}

async function list(cluster: ConformanceClient, resource: ResourceName): Promise<ObjectMeta[]> {
  const { items } = await cluster.get(cluster.url(resource));
  return items.map(({ metadata }: { metadata: ObjectMeta }) => metadata);
}

async function listOwners(cluster: ConformanceClient, resource: ResourceName): Promise<string[][]> {
  const all = await list(cluster, resource);
  return all.map(({ ownerReferences = [] }) => ownerReferences.map(({ name }) => name));
}

function awaitCount(
  cluster: ConformanceClient,
  resource: ResourceName,
  count: number,
): Promise<void> {
  return cluster.eventually(async () => (await list(cluster, resource)).length, count);
}

/** Gives a Pod one more owner. Its strategic merge patch keeps the others. */
async function addOwner(cluster: ConformanceClient, pod: string, owner: OwnerReference) {
  const contentType = 'application/strategic-merge-patch+json';
  const patch = { metadata: { ownerReferences: [owner] } };
  await cluster.request('PATCH', cluster.url('pods', pod), patch, { contentType });
}

function refer({ kind, metadata }: KubernetesObject): OwnerReference {
  return { apiVersion: 'v1', kind: kind!, name: metadata!.name!, uid: metadata!.uid! };
}
