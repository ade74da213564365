import type { Deployment, Pod, ReplicaSet, Stored } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, pause } from '../../pods.ts';
import {
  httpd,
  listPods,
  makeWorkload,
  verifyScale,
  verifyStatusUpdates,
  waitForReadyPods,
  withImage,
} from '../../workloads.ts';

const suspect = 'controllers/deployment-rollout';
const revisionAnnotation = 'deployment.kubernetes.io/revision';

const imageOf = ({ spec }: Pod) => spec?.containers[0]?.image;
async function createDeployment(
  cluster: ConformanceClient,
  spec: Partial<Deployment['spec']> = {},
  image = pause,
): Promise<string> {
  await cluster.create('deployments', makeWorkload('web', { replicas: 1, ...spec }, { image }));
  return cluster.url('deployments', 'web');
}

/** Waits until a Deployment has exactly its desired replicas, all updated and available. */
async function waitForRollout(
  cluster: ConformanceClient,
  url: string,
): Promise<Stored<Deployment>> {
  const isDone = async () => {
    const { metadata, spec, status = {} } = (await cluster.get(url)) as Stored<Deployment>;
    const counts = [status.replicas, status.updatedReplicas, status.availableReplicas];
    return (
      status.observedGeneration === metadata.generation &&
      counts.every((count) => count === spec?.replicas)
    );
  };
  await cluster.eventually(isDone, true);
  return cluster.get(url);
}

/** Starts a ReplicaSet that has one Pod and no owner yet. */
async function startOrphanReplicaSet(
  cluster: ConformanceClient,
  annotations = {},
): Promise<Stored<ReplicaSet>> {
  const { metadata, spec } = makeWorkload('web', { replicas: 1 }, { image: httpd });
  await cluster.create('replicasets', {
    metadata: { ...metadata, name: 'before', annotations },
    spec,
  });
  await waitForReadyPods(cluster, 'web', 1);
  return cluster.get(cluster.url('replicasets', 'before'));
}

/** Upstream: test/e2e/apps/deployment.go. */
export const deploymentChecks: readonly ConformanceCheck[] = [
  {
    name: 'Deployment RollingUpdateDeployment should delete old pods and create new ones',
    suspect,
    async run(cluster) {
      const largeRevision = '3546343826724305832';
      await startOrphanReplicaSet(cluster, { [revisionAnnotation]: largeRevision });
      const url = await createDeployment(cluster);
      const { metadata } = await waitForRollout(cluster, url);
      cluster.expect(metadata.annotations?.[revisionAnnotation], '3546343826724305833');
      cluster.expect((await listPods(cluster, 'web')).map(imageOf), [pause]);
      const old = await cluster.get(cluster.url('replicasets', 'before'));
      cluster.expect(old.metadata.ownerReferences?.[0]?.uid, metadata.uid);
      cluster.expect(old.spec.replicas, 0);
    },
  },
  {
    name: 'Deployment RecreateDeployment should delete old pods and create new ones',
    suspect,
    async run(cluster) {
      const url = await createDeployment(cluster, { strategy: { type: 'Recreate' } }, httpd);
      await waitForRollout(cluster, url);
      const events = await cluster.watch(cluster.url('pods'));
      await cluster.request('PATCH', url, withImage(pause));
      await waitForRollout(cluster, url);
      const isNew = ({ object }: { object: Pod }) => imageOf(object) === pause;
      const firstNew = events.findIndex(isNew);
      cluster.expect(
        events.slice(firstNew).some((event) => !isNew(event)),
        false,
      );
    },
  },
  {
    name: 'Deployment deployment should delete old replica sets',
    suspect,
    async run(cluster) {
      await startOrphanReplicaSet(cluster);
      await waitForRollout(cluster, await createDeployment(cluster, { revisionHistoryLimit: 0 }));
      await cluster.eventually(async () => (await cluster.list('replicasets')).length, 1);
      const [set] = await cluster.list('replicasets');
      cluster.expect(set?.metadata.ownerReferences?.[0]?.name, 'web');
    },
  },
  {
    name: 'Deployment deployment should support rollover',
    suspect,
    async run(cluster) {
      await startOrphanReplicaSet(cluster);
      const rollingUpdate = { maxUnavailable: 0, maxSurge: 1 };
      const strategy = { type: 'RollingUpdate', rollingUpdate };
      const url = await createDeployment(cluster, { strategy, minReadySeconds: 2 }, 'foo:missing');
      await cluster.eventually(async () => (await cluster.get(url)).status?.updatedReplicas, 1);
      cluster.expect((await listPods(cluster, 'web')).map(imageOf).sort(), ['foo:missing', httpd]);
      await cluster.request('PATCH', url, withImage(agnhost));
      await waitForRollout(cluster, url);
      const sizes = (await cluster.list('replicasets')).map(({ spec }) => spec?.replicas);
      cluster.expect(sizes.sort(), [0, 0, 1]);
    },
  },
  {
    name: 'Deployment deployment should support proportional scaling',
    suspect,
    async run(cluster) {
      const rollingUpdate = { maxSurge: 2, maxUnavailable: 1 };
      const url = await createDeployment(cluster, {
        replicas: 5,
        strategy: { type: 'RollingUpdate', rollingUpdate },
      });
      await waitForRollout(cluster, url);
      // This image never becomes ready, so the rollout stalls midway.
      await cluster.request('PATCH', url, withImage('foo:missing'));
      const sizes = async () => {
        const isNew = ({ spec }: ReplicaSet) =>
          spec?.template?.spec?.containers[0]?.image === 'foo:missing';
        const sets = (await cluster.list('replicasets')).sort(
          (a, b) => Number(isNew(a)) - Number(isNew(b)),
        );
        return sets.map(({ spec }) => spec?.replicas);
      };
      await cluster.eventually(sizes, [4, 3]);
      await cluster.request('PATCH', url, { spec: { replicas: 12 } });
      await cluster.eventually(sizes, [8, 6]);
    },
  },
  {
    name: 'Deployment Deployment should have a working scale subresource',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createDeployment(cluster);
      await waitForRollout(cluster, url);
      await verifyScale(cluster, url);
      await waitForRollout(cluster, url);
    },
  },
  {
    name: 'Deployment should run the lifecycle of a Deployment',
    suspect,
    async run(cluster) {
      const events = await cluster.watch(cluster.url('deployments'));
      const url = await createDeployment(cluster);
      await waitForRollout(cluster, url);
      const labels = { life: cluster.namespace };
      const patched = await cluster.request('PATCH', url, {
        metadata: { labels },
        spec: { replicas: 2 },
      });
      cluster.expect(patched.metadata.labels.life, cluster.namespace);
      await waitForRollout(cluster, url);
      const selector = `labelSelector=life%3D${cluster.namespace}`;
      cluster.expect((await cluster.get(`/apis/apps/v1/deployments?${selector}`)).items.length, 1);
      const { status, metadata } = await cluster.request('PATCH', `${url}/status`, {
        metadata: { labels: { life: 'lost' } },
        status: { readyReplicas: 0, availableReplicas: 0 },
      });
      cluster.expect(status.readyReplicas ?? 0, 0);
      cluster.expect(metadata.labels.life, cluster.namespace);
      await cluster.eventually(
        async () => (await cluster.get(`${url}/status`)).status.readyReplicas,
        2,
      );
      await cluster.update(url, ({ spec }) => {
        spec.template.spec.containers[0].image = httpd;
      });
      await waitForRollout(cluster, url);
      await cluster.request('DELETE', `${cluster.url('deployments')}?${selector}`);
      await cluster.eventually(() => events.at(-1)?.type, 'DELETED');
      cluster.expect(events[0]?.type, 'ADDED');
    },
  },
  {
    name: 'Deployment should validate Deployment Status endpoints',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createDeployment(cluster);
      await waitForRollout(cluster, url);
      await verifyStatusUpdates(cluster, url);
    },
  },
];
