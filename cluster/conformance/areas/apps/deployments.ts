import type { Deployment, Pod, ReplicaSet, Stored } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, pause } from '../../pods.ts';
import {
  awaitPods,
  change,
  httpd,
  listPods,
  makeWorkload,
  tryConditions,
  tryScale,
  withImage,
} from './workloads.ts';

const suspect = 'controllers/deployment-rollout';
const revision = 'deployment.kubernetes.io/revision';

const imageOf = ({ spec }: Pod) => spec?.containers[0]?.image;
async function createDeployment(
  cluster: ConformanceClient,
  spec: Partial<Deployment['spec']> = {},
  image = pause,
): Promise<string> {
  await cluster.create('deployments', makeWorkload('web', { replicas: 1, ...spec }, { image }));
  return cluster.url('deployments', 'web');
}

async function listSets(cluster: ConformanceClient): Promise<Stored<ReplicaSet>[]> {
  return (await cluster.get(cluster.url('replicasets'))).items;
}

/** Waits until a Deployment has exactly the Pods that it wants, all of the present template. */
async function awaitRollout(cluster: ConformanceClient, url: string): Promise<Stored<Deployment>> {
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

/** A ReplicaSet with one Pod, which nobody controls yet. */
async function startSet(cluster: ConformanceClient, annotations = {}): Promise<Stored<ReplicaSet>> {
  const { metadata, spec } = makeWorkload('web', { replicas: 1 }, { image: httpd });
  await cluster.create('replicasets', {
    metadata: { ...metadata, name: 'before', annotations },
    spec,
  });
  await awaitPods(cluster, 'web', 1);
  return cluster.get(cluster.url('replicasets', 'before'));
}

/** Upstream: test/e2e/apps/deployment.go. */
export const deploymentChecks: readonly ConformanceCheck[] = [
  {
    name: 'Deployment RollingUpdateDeployment should delete old pods and create new ones',
    suspect,
    async run(cluster) {
      const large = '3546343826724305832';
      await startSet(cluster, { [revision]: large });
      const url = await createDeployment(cluster);
      const { metadata } = await awaitRollout(cluster, url);
      cluster.expect(metadata.annotations?.[revision], '3546343826724305833');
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
      await awaitRollout(cluster, url);
      const changes = await cluster.watch(cluster.url('pods'));
      await cluster.request('PATCH', url, withImage(pause));
      await awaitRollout(cluster, url);
      const isNew = ({ object }: { object: Pod }) => imageOf(object) === pause;
      const firstNew = changes.findIndex(isNew);
      cluster.expect(
        changes.slice(firstNew).some((seen) => !isNew(seen)),
        false,
      );
    },
  },
  {
    name: 'Deployment deployment should delete old replica sets',
    suspect,
    async run(cluster) {
      await startSet(cluster);
      await awaitRollout(cluster, await createDeployment(cluster, { revisionHistoryLimit: 0 }));
      await cluster.eventually(async () => (await listSets(cluster)).length, 1);
      const [set] = await listSets(cluster);
      cluster.expect(set?.metadata.ownerReferences?.[0]?.name, 'web');
    },
  },
  {
    name: 'Deployment deployment should support rollover',
    suspect,
    async run(cluster) {
      await startSet(cluster);
      const rollingUpdate = { maxUnavailable: 0, maxSurge: 1 };
      const strategy = { type: 'RollingUpdate', rollingUpdate };
      const url = await createDeployment(cluster, { strategy, minReadySeconds: 2 }, 'foo:missing');
      await cluster.eventually(async () => (await cluster.get(url)).status?.updatedReplicas, 1);
      cluster.expect((await listPods(cluster, 'web')).map(imageOf).sort(), ['foo:missing', httpd]);
      await cluster.request('PATCH', url, withImage(agnhost));
      await awaitRollout(cluster, url);
      const sizes = (await listSets(cluster)).map(({ spec }) => spec?.replicas);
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
      await awaitRollout(cluster, url);
      // Never ready, so the update stops in the middle.
      await cluster.request('PATCH', url, withImage('foo:missing'));
      const sizes = async () => {
        const isNew = ({ spec }: ReplicaSet) =>
          spec?.template?.spec?.containers[0]?.image === 'foo:missing';
        const sets = (await listSets(cluster)).sort((a, b) => Number(isNew(a)) - Number(isNew(b)));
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
      await awaitRollout(cluster, url);
      await tryScale(cluster, url);
      await awaitRollout(cluster, url);
    },
  },
  {
    name: 'Deployment should run the lifecycle of a Deployment',
    suspect,
    async run(cluster) {
      const changes = await cluster.watch(cluster.url('deployments'));
      const url = await createDeployment(cluster);
      await awaitRollout(cluster, url);
      const labels = { life: cluster.namespace };
      const patched = await cluster.request('PATCH', url, {
        metadata: { labels },
        spec: { replicas: 2 },
      });
      cluster.expect(patched.metadata.labels.life, cluster.namespace);
      await awaitRollout(cluster, url);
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
      await change(cluster, url, ({ spec }) => {
        spec.template.spec.containers[0].image = httpd;
      });
      await awaitRollout(cluster, url);
      await cluster.request('DELETE', `${cluster.url('deployments')}?${selector}`);
      await cluster.eventually(() => changes.at(-1)?.type, 'DELETED');
      cluster.expect(changes[0]?.type, 'ADDED');
    },
  },
  {
    name: 'Deployment should validate Deployment Status endpoints',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createDeployment(cluster);
      await awaitRollout(cluster, url);
      await tryConditions(cluster, url);
    },
  },
];
