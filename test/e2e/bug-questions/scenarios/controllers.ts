import type { Scenarios } from '../scenario.ts';
import {
  pods,
  replicaSets,
  type ScenarioCluster,
  slowShutdownSeconds,
} from '../scenario-cluster.ts';

const quotas = '/api/v1/namespaces/default/resourcequotas';

async function scale(cluster: ScenarioCluster, name: string, replicas: number): Promise<void> {
  await cluster.request('PATCH', `${replicaSets}/${name}`, { spec: { replicas } });
}

export const controllerScenarios: Scenarios = {
  'bug-too-few-running': {
    async play(cluster, shell) {
      await cluster.createReplicaSet('web', 4);
      await cluster.wait(30);
      const [failed, ...deleted] = (await cluster.listPodNames('web')).slice(0, 3);
      await cluster.request('PATCH', `${pods}/${failed}`, { spec: { activeDeadlineSeconds: 1 } });
      for (const name of deleted)
        await cluster.request(
          'DELETE',
          `${pods}/${name}?gracePeriodSeconds=${slowShutdownSeconds}`,
        );
      await cluster.wait(30);
      await shell.run('kubectl get pods');
    },
  },

  'bug-stops-scaling': {
    lags: { pods: 2000 },
    async play(cluster, shell) {
      await cluster.createReplicaSet('web', 2);
      for (const replicas of [4, 3, 5]) {
        await cluster.wait(30);
        await scale(cluster, 'web', replicas);
      }
      await cluster.wait(30);
      await shell.run(
        'kubectl get events --field-selector involvedObject.name=web \\\n    -o custom-columns=TIME:.lastTimestamp,MESSAGE:.message',
      );
      await shell.run('kubectl get replicaset web');
    },
  },

  'bug-after-relist': {
    async play(cluster, shell) {
      await cluster.createReplicaSet('web', 3);
      await cluster.wait(30);
      const [name] = await cluster.listPodNames('web');
      await cluster.request('DELETE', `${pods}/${name}?gracePeriodSeconds=0`);
      await scale(cluster, 'web', 4);
      await cluster.compact();
      await cluster.wait(30);
      await shell.run('kubectl get replicaset web');
      await shell.run('kubectl get pods');
    },
  },

  'bug-after-quota': {
    async play(cluster, shell) {
      await cluster.request('POST', quotas, {
        metadata: { name: 'no-pods' },
        spec: { hard: { pods: '0' } },
      });
      await cluster.wait(5);
      await cluster.createReplicaSet('web', 2);
      await cluster.wait(10);
      await cluster.request('DELETE', `${quotas}/no-pods`);
      await cluster.createReplicaSet('api', 2);
      await cluster.wait(60);
      await shell.run('kubectl get replicasets');
      await shell.run('kubectl scale replicaset web --replicas=3');
      await cluster.wait(60);
      await shell.run('kubectl get replicaset web');
    },
  },
};
