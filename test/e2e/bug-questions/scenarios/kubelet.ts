import type { Scenarios } from '../scenario.ts';

function script(name: string, text: string): object {
  return { name, image: 'busybox', command: ['sh', '-c', text] };
}

export const kubeletScenarios: Scenarios = {
  'bug-restarts': {
    async play(cluster, shell) {
      const containers = [script('app', 'sleep 20; exit 0')];
      await cluster.createPod('backup', { containers, restartPolicy: 'OnFailure' });
      await cluster.createPod('poller', { containers, restartPolicy: 'Always' });
      const livenessProbe = { tcpSocket: { port: 1 } };
      await cluster.createPod('report', {
        containers: [{ name: 'app', image: 'web', livenessProbe }],
        restartPolicy: 'Never',
      });
      await cluster.wait(100);
      await shell.run('kubectl get pods');
    },
  },

  'bug-init-order': {
    async play(cluster, shell) {
      await cluster.createPod('shop', {
        initContainers: [script('fetch', 'sleep 9; exit 0'), script('migrate', 'sleep 19; exit 1')],
      });
      await cluster.wait(45);
      await shell.run(
        'kubectl get events --field-selector reason=Started \\\n    -o custom-columns=TIME:.firstTimestamp,MESSAGE:.message',
      );
    },
  },
};
