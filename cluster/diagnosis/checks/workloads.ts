import type { Deployment, Pod, ReplicaSet } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import {
  buildDeployment,
  buildPod,
  deploymentsUrl,
  isReady,
  type List,
  listPods,
  nameOf,
  podsUrl,
  scale,
} from '../objects.ts';

const replicaSetsUrl = '/apis/apps/v1/namespaces/default/replicasets';
const statefulSetsUrl = '/apis/apps/v1/namespaces/default/statefulsets';

/**
 * Checks Deployments, ReplicaSets, StatefulSets and garbage collection. The checks run in order on
 * one simulated cluster, and some reuse earlier objects. `suspect` is the exercise most likely at
 * fault if a check fails.
 */
export const workloadChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A Deployment gets its desired number of Pods, and each deleted Pod is replaced.',
    suspect: 'controllers/replicaset',
    async run(cluster) {
      await cluster.request('POST', podsUrl, buildPod('store'));
      await cluster.request('POST', deploymentsUrl, buildDeployment('store', { replicas: 3 }));
      await cluster.eventually(() => describeReadiness(cluster, 'store'), '4 Pods, 4 ready');
      await cluster.request('DELETE', `${podsUrl}/store`);
      await cluster.eventually(() => describeReadiness(cluster, 'store'), '3 Pods, 3 ready');
      // Stall the machines, so that the old Pod is still terminating when its replacement is
      // created.
      const machines = Object.values(cluster.machines);
      for (const machine of machines) machine.isStalled = true;
      const [first] = await listPods(cluster, 'store');
      await cluster.request('DELETE', `${podsUrl}/${nameOf(first!)}`);
      await cluster.eventually(async () => (await listPods(cluster, 'store')).length, 4);
      for (const machine of machines) machine.isStalled = false;
      await cluster.eventually(() => describeReadiness(cluster, 'store'), '3 Pods, 3 ready');
      await cluster.advanceSeconds(5);
      cluster.expect(await describeReadiness(cluster, 'store'), '3 Pods, 3 ready');
      await scale(cluster, 'store', 1);
      await cluster.eventually(() => describeReadiness(cluster, 'store'), '1 Pods, 1 ready');
    },
  },
  {
    name: 'A ReplicaSet adopts Pods that match its selector and have no owner.',
    suspect: 'controllers/replicaset',
    async run(cluster) {
      await cluster.request('POST', podsUrl, buildPod('flock'));
      const { spec } = buildDeployment('flock', { replicas: 2 });
      await cluster.request('POST', replicaSetsUrl, { metadata: { name: 'flock' }, spec });
      await cluster.eventually(() => describeReadiness(cluster, 'flock'), '2 Pods, 2 ready');
      const { metadata } = await cluster.get<Pod>(`${podsUrl}/flock`);
      cluster.expect(
        (metadata?.ownerReferences ?? []).map(({ name }) => name),
        ['flock'],
      );
    },
  },
  {
    name: 'After an interruption, controllers catch up on what they missed.',
    suspect: 'controllers/informer-workqueue',
    async run(cluster) {
      await cluster.request('DELETE', `${podsUrl}/flock`, { gracePeriodSeconds: 0 });
      const { revision } = await cluster.etcd({ call: 'put', key: '/tour/last', value: '' });
      await cluster.etcd({ call: 'compact', revision });
      await cluster.eventually(() => describeReadiness(cluster, 'flock'), '2 Pods, 2 ready');
    },
  },
  {
    name: 'A rolling update keeps the number of Pods within its limits.',
    suspect: 'controllers/deployment-rollout',
    async run(cluster) {
      const strategy = { rollingUpdate: { maxSurge: '10%', maxUnavailable: 0 } };
      await cluster.request(
        'POST',
        deploymentsUrl,
        buildDeployment('roll', { replicas: 4, strategy }),
      );
      await cluster.eventually(() => describeReadiness(cluster, 'roll'), '4 Pods, 4 ready');
      const { spec } = buildDeployment('roll', {}, { image: 'web:2' });
      await cluster.request('PATCH', `${deploymentsUrl}/roll`, {
        spec: { template: spec!.template },
      });
      let fewest = 4;
      let most = 4;
      const readPods = async () => {
        const pods = await listPods(cluster, 'roll');
        fewest = Math.min(fewest, pods.filter(isReady).length);
        most = Math.max(most, pods.filter(({ metadata }) => !metadata.deletionTimestamp).length);
        return pods.map(({ spec: pod }) => pod!.containers[0]!.image);
      };
      await cluster.eventually(readPods, ['web:2', 'web:2', 'web:2', 'web:2'], 60);
      cluster.expect({ fewest, most }, { fewest: 4, most: 5 });
      await cluster.eventually(() => statusOf(cluster, 'roll'), {
        replicas: 4,
        updatedReplicas: 4,
        readyReplicas: 4,
        availableReplicas: 4,
      });
      await scale(cluster, 'roll', 0);
    },
  },
  {
    name: 'Deleting a Deployment also deletes its ReplicaSet and Pods, unless they are orphaned.',
    suspect: 'controllers/garbage-collector',
    async run(cluster) {
      const count = async (app: string) => {
        const sets = await cluster.get<List<ReplicaSet>>(
          `${replicaSetsUrl}?labelSelector=app%3D${app}`,
        );
        return `${sets.items.length} ReplicaSets, ${(await listPods(cluster, app)).length} Pods`;
      };
      for (const name of ['family', 'orphans']) {
        await cluster.request('POST', deploymentsUrl, buildDeployment(name, { replicas: 2 }));
        await cluster.eventually(() => count(name), '1 ReplicaSets, 2 Pods');
      }
      await cluster.request('DELETE', `${deploymentsUrl}/family`, {
        propagationPolicy: 'Background',
      });
      await cluster.eventually(() => count('family'), '0 ReplicaSets, 0 Pods', 60);
      await cluster.request('DELETE', `${deploymentsUrl}/orphans`, { propagationPolicy: 'Orphan' });
      await cluster.eventually(async () => {
        const { items } = await cluster.get<List<Deployment>>(deploymentsUrl);
        return items.some((each) => nameOf(each) === 'orphans');
      }, false);
      await cluster.advanceSeconds(5);
      cluster.expect(await count('orphans'), '1 ReplicaSets, 2 Pods');
      await cluster.request('DELETE', `${replicaSetsUrl}?labelSelector=app%3Dorphans`);
      await cluster.eventually(() => count('orphans'), '0 ReplicaSets, 0 Pods', 60);
    },
  },
  {
    name: 'A StatefulSet gives its Pods numbers, and each number keeps its template.',
    suspect: 'controllers/statefulset',
    async run(cluster) {
      const { spec } = buildDeployment('tale', { replicas: 3 });
      const set = { metadata: { name: 'tale' }, spec: { ...spec, serviceName: 'tale' } };
      const patchSpec = (specPatch: object) =>
        cluster.request('PATCH', `${statefulSetsUrl}/tale`, { spec: specPatch });
      let isInOrder = true;
      const readPods = async () => {
        const pods = await listPods(cluster, 'tale');
        const [first, ...others] = pods;
        isInOrder &&= others.length === 0 || isReady(first!);
        const ready = pods.filter((pod) => isReady(pod) && !pod.metadata.deletionTimestamp);
        return ready.map((pod) => `${nameOf(pod)} ${pod.spec!.containers[0]!.image}`);
      };
      await cluster.request('POST', statefulSetsUrl, set);
      await cluster.eventually(readPods, ['tale-0 web', 'tale-1 web', 'tale-2 web']);
      cluster.expect({ isInOrder }, { isInOrder: true });
      const { spec: nextSpec } = buildDeployment('tale', {}, { image: 'web:2' });
      const updateStrategy = { rollingUpdate: { partition: 1 } };
      await patchSpec({ template: nextSpec!.template, updateStrategy });
      await cluster.eventually(readPods, ['tale-0 web', 'tale-1 web:2', 'tale-2 web:2'], 60);
      await cluster.request('DELETE', `${podsUrl}/tale-0`);
      await cluster.eventually(readPods, ['tale-0 web', 'tale-1 web:2', 'tale-2 web:2']);
      await patchSpec({ replicas: 1 });
      await cluster.eventually(readPods, ['tale-0 web']);
    },
  },
];

async function describeReadiness(cluster: DiagnosisCluster, app: string): Promise<string> {
  const pods = await listPods(cluster, app);
  return `${pods.length} Pods, ${pods.filter(isReady).length} ready`;
}

async function statusOf(cluster: DiagnosisCluster, name: string) {
  const { status = {} } = await cluster.get<Deployment>(`${deploymentsUrl}/${name}`);
  const { replicas, updatedReplicas, readyReplicas, availableReplicas } = status;
  return { replicas, updatedReplicas, readyReplicas, availableReplicas };
}
