import type { KubernetesObject, OwnerReference, ResourceName } from 'course/kit';
import { nameOf } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { pause } from '../../pods.ts';
import {
  makeReplicationController,
  makeTemplate,
  makeWorkload,
  startReplicationController,
} from '../../workloads.ts';

const suspect = 'controllers/garbage-collector';
const replicas = 10;

const container = { image: pause };
const podSpec = { terminationGracePeriodSeconds: 0 };

/** Upstream: test/e2e/apimachinery/garbage_collector.go. */
export const garbageCollectorChecks: readonly ConformanceCheck[] = [
  {
    name: 'Garbage collector should delete pods created by rc when not orphaning',
    suspect,
    async run(cluster) {
      const controller = makeReplicationController('web', 2, container, podSpec);
      await cluster.create('replicationcontrollers', controller);
      await cluster.eventually(async () => (await cluster.list('pods')).length > 0, true);
      await deleteWithPolicy(cluster, 'replicationcontrollers', 'Background');
      await waitForCount(cluster, 'replicationcontrollers', 0);
      await waitForCount(cluster, 'pods', 0);
    },
  },
  {
    name: 'Garbage collector should orphan pods created by rc if delete options say so',
    suspect,
    async run(cluster) {
      await startReplicationController(cluster, 'web', replicas, container, podSpec);
      await deleteWithPolicy(cluster, 'replicationcontrollers', 'Orphan');
      await waitForCount(cluster, 'replicationcontrollers', 0);
      cluster.expect(await listOwners(cluster, 'pods'), Array(replicas).fill([]));
    },
  },
  {
    name: 'Garbage collector should delete RS created by deployment when not orphaning',
    suspect,
    async run(cluster) {
      await startDeployment(cluster);
      await deleteWithPolicy(cluster, 'deployments', 'Background');
      await waitForCount(cluster, 'deployments', 0);
      await waitForCount(cluster, 'replicasets', 0);
      await waitForCount(cluster, 'pods', 0);
    },
  },
  {
    name: 'Garbage collector should orphan RS created by deployment when deleteOptions.PropagationPolicy is Orphan',
    suspect,
    async run(cluster) {
      await startDeployment(cluster);
      await waitForCount(cluster, 'pods', 2);
      await deleteWithPolicy(cluster, 'deployments', 'Orphan');
      await waitForCount(cluster, 'deployments', 0);
      cluster.expect(await listOwners(cluster, 'replicasets'), [[]]);
      cluster.expect((await cluster.list('pods')).length, 2);
    },
  },
  {
    name: 'Garbage collector should keep the rc around until all its pods are deleted if the deleteOptions says so',
    suspect,
    async run(cluster) {
      await startReplicationController(cluster, 'web', replicas, container, podSpec);
      await deleteWithPolicy(cluster, 'replicationcontrollers', 'Foreground');
      await waitForCount(cluster, 'replicationcontrollers', 0);
      cluster.expect((await cluster.list('pods')).length, 0);
    },
  },
  {
    name: "Garbage collector should not delete dependents that have both valid owner and owner that's waiting for dependents to be deleted",
    suspect,
    async run(cluster) {
      const other = await startReplicationController(cluster, 'other', 0, container, podSpec);
      await startReplicationController(cluster, 'web', replicas, container, podSpec);
      const sharedPods = (await cluster.list('pods')).slice(0, replicas / 2);
      for (const pod of sharedPods) await addOwner(cluster, nameOf(pod), toOwnerReference(other));
      await deleteWithPolicy(cluster, 'replicationcontrollers', 'Foreground');
      await waitForCount(cluster, 'replicationcontrollers', 1);
      cluster.expect(await listOwners(cluster, 'pods'), Array(sharedPods.length).fill(['other']));
      const terminating = (await cluster.list('pods')).filter(
        ({ metadata }) => metadata.deletionTimestamp,
      );
      cluster.expect(terminating, []);
    },
  },
  {
    name: 'Garbage collector should not be blocked by dependency circle',
    suspect,
    async run(cluster) {
      const names = ['web', 'second', 'third'];
      const { spec } = makeTemplate('web', container, podSpec);
      const pods = [];
      for (const name of names)
        pods.push(await cluster.create('pods', { metadata: { name }, spec }));
      for (const [i, name] of names.entries()) {
        const owner = toOwnerReference(pods.at(i - 1));
        await addOwner(cluster, name, { ...owner, controller: true, blockOwnerDeletion: true });
      }
      await deleteWithPolicy(cluster, 'pods', 'Foreground');
      await waitForCount(cluster, 'pods', 0);
    },
  },
];

async function startDeployment(cluster: ConformanceClient): Promise<void> {
  await cluster.create('deployments', makeWorkload('web', { replicas: 2 }, container, podSpec));
  await waitForCount(cluster, 'replicasets', 1);
}

/** Deletes the object named `web`, with a precondition on its UID. */
async function deleteWithPolicy(
  cluster: ConformanceClient,
  resource: ResourceName,
  propagationPolicy: string,
): Promise<void> {
  const url = cluster.url(resource, 'web');
  const { uid } = (await cluster.get(url)).metadata;
  await cluster.request('DELETE', url, { propagationPolicy, preconditions: { uid } });
}

async function listOwners(cluster: ConformanceClient, resource: ResourceName): Promise<string[][]> {
  const objects = await cluster.list(resource);
  return objects.map(({ metadata: { ownerReferences = [] } }) =>
    ownerReferences.map(({ name }) => name),
  );
}

function waitForCount(
  cluster: ConformanceClient,
  resource: ResourceName,
  count: number,
): Promise<void> {
  return cluster.eventually(async () => (await cluster.list(resource)).length, count);
}

/** Adds an owner to a Pod. The strategic merge patch preserves the existing owners. */
async function addOwner(cluster: ConformanceClient, pod: string, owner: OwnerReference) {
  const patch = { metadata: { ownerReferences: [owner] } };
  await cluster.strategicPatch(cluster.url('pods', pod), patch);
}

function toOwnerReference({ kind, metadata }: KubernetesObject): OwnerReference {
  return { apiVersion: 'v1', kind: kind!, name: metadata!.name!, uid: metadata!.uid! };
}
