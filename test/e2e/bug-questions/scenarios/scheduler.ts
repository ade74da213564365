import type { Scenarios } from '../scenario.ts';
import { pods, slowShutdownSeconds, workloadSpec } from '../scenario-cluster.ts';

function container(name: string, cpu: string, fields: object = {}): object {
  return { name, image: 'web', resources: { requests: { cpu } }, ...fields };
}

export const schedulerScenarios: Scenarios = {
  'bug-few-pods-fit': {
    async play(cluster, shell) {
      const command = ['sh', '-c', 'exit 0'];
      const resources = { requests: { cpu: '250m' }, limits: { cpu: '2' } };
      await cluster.createReplicaSet('web', 8, {
        initContainers: ['fetch', 'migrate'].map((name) => container(name, '500m', { command })),
        containers: [{ name: 'app', image: 'web', resources }],
      });
      await cluster.wait(60);
      await shell.run('kubectl get replicaset web');
    },
  },

  'bug-out-of-cpu': {
    nodes: 3,
    async play(cluster, shell) {
      const containers = [container('app', '3')];
      const on = (node: string) => ({ nodeSelector: { 'kubernetes.io/hostname': node } });
      await cluster.request('POST', '/apis/apps/v1/namespaces/default/daemonsets', {
        metadata: { name: 'agent' },
        spec: workloadSpec('agent', { containers, ...on('node-1') }),
      });
      const initContainers = [container('load', '3', { command: ['sh', '-c', 'sleep 600;'] })];
      await cluster.createPod('db', { containers, initContainers, ...on('node-2') });
      await cluster.createPod('mail', {
        containers,
        terminationGracePeriodSeconds: slowShutdownSeconds,
        ...on('node-3'),
      });
      await cluster.wait(20);
      await cluster.request('DELETE', `${pods}/mail`);
      await cluster.createPod('render', { containers });
      await cluster.wait(20);
      await shell.run(
        `kubectl get pods -o wide |\n    awk '{ printf "%-14s%-14s%s\\n", $1, $3, $7 }'`,
      );
    },
  },
};
