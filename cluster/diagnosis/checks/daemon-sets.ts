import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { isReady, listPods, makeDeployment, nameOf, podsUrl } from '../objects.ts';
import { nodes, taint } from '../placing.ts';

const daemonSetsUrl = '/apis/apps/v1/namespaces/default/daemonsets';

/** What becomes of a DaemonSet. */
export const daemonSetChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A DaemonSet runs one Pod on each node. A NoSchedule taint only keeps new Pods away.',
    suspect: 'controllers/daemonset',
    async look(cluster) {
      await cluster.do('POST', daemonSetsUrl, makeDeployment('guard', {}));
      await cluster.await(() => findReadyPlaces(cluster), nodes);
      await taint(cluster, 'node-1', [{ key: 'tour', value: 'closed', effect: 'NoSchedule' }]);
      await cluster.pass(5);
      cluster.expect(await findReadyPlaces(cluster), nodes);
      const pods = await listPods(cluster, 'guard');
      const first = pods.find(({ spec }) => spec?.nodeName === 'node-1');
      await cluster.do('DELETE', `${podsUrl}/${nameOf(first!)}`);
      await cluster.await(async () => (await listPods(cluster, 'guard')).length, 2);
      await cluster.pass(5);
      cluster.expect(await findReadyPlaces(cluster), ['node-2', 'node-3']);
      await taint(cluster, 'node-1', []);
      await cluster.await(() => findReadyPlaces(cluster), nodes);
      await cluster.do('DELETE', `${daemonSetsUrl}/guard`);
    },
  },
];

/** The nodes of its Pods that are ready, sorted. */
async function findReadyPlaces(cluster: DiagnosisCluster): Promise<(string | undefined)[]> {
  const pods = (await listPods(cluster, 'guard')).filter(isReady);
  return pods.map(({ spec }) => spec?.nodeName).sort();
}
