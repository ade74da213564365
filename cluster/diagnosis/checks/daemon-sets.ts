import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { buildDeployment, isReady, listPods, nameOf, podsUrl } from '../objects.ts';
import { nodes, setTaints } from '../placement.ts';

const daemonSetsUrl = '/apis/apps/v1/namespaces/default/daemonsets';

/** Checks the DaemonSet controller. */
export const daemonSetChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A DaemonSet runs one Pod on each node. A NoSchedule taint only keeps new Pods away.',
    suspect: 'controllers/daemonset',
    async run(cluster) {
      await cluster.request('POST', daemonSetsUrl, buildDeployment('guard', {}));
      await cluster.eventually(() => getReadyPodNodes(cluster), nodes);
      await setTaints(cluster, 'node-1', [{ key: 'tour', value: 'closed', effect: 'NoSchedule' }]);
      await cluster.advanceSeconds(5);
      cluster.expect(await getReadyPodNodes(cluster), nodes);
      const pods = await listPods(cluster, 'guard');
      const first = pods.find(({ spec }) => spec?.nodeName === 'node-1');
      await cluster.request('DELETE', `${podsUrl}/${nameOf(first!)}`);
      await cluster.eventually(async () => (await listPods(cluster, 'guard')).length, 2);
      await cluster.advanceSeconds(5);
      cluster.expect(await getReadyPodNodes(cluster), ['node-2', 'node-3']);
      await setTaints(cluster, 'node-1', []);
      await cluster.eventually(() => getReadyPodNodes(cluster), nodes);
      await cluster.request('DELETE', `${daemonSetsUrl}/guard`);
    },
  },
];

/** Returns the sorted node names of the DaemonSet's ready Pods. */
async function getReadyPodNodes(cluster: DiagnosisCluster): Promise<(string | undefined)[]> {
  const pods = (await listPods(cluster, 'guard')).filter(isReady);
  return pods.map(({ spec }) => spec?.nodeName).sort();
}
