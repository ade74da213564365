import { shortNameOf } from '#small-cluster';
import { connections, whatConnectionsMiss, whatTheDeploymentLacks } from './connections.ts';
import type { Scene } from './scene.ts';
import { machineOf, podsOf, readyPods } from './view.ts';

export const hanging: Scene = {
  title: 'A container hangs',
  begin(cluster) {
    const pod = podsOf(cluster)[0]!;
    machineOf(cluster, pod).hang(pod);
    return [
      `nginx hangs in ${shortNameOf(pod)}. The process is still running, but it has stopped responding. A readiness probe checks it every second.`,
    ];
  },
  missing(cluster) {
    const ready = readyPods(cluster);
    if (ready.length !== 2) return `the number of ready Pods is ${ready.length} instead of 2`;
    return whatConnectionsMiss(cluster, ready);
  },
  wrong(cluster) {
    const restarted = podsOf(cluster).some(({ status }) =>
      status?.containerStatuses?.some(({ restartCount }) => restartCount > 0),
    );
    return restarted
      ? 'a container was restarted, although only its readiness probe failed'
      : undefined;
  },
  end: (cluster) => [connections(cluster)],
  patience: 30,
};

export const recovered: Scene = {
  title: 'The container recovers',
  begin({ machines }) {
    for (const machine of machines) machine.recover();
    return ['nginx starts responding again.'];
  },
  missing: whatTheDeploymentLacks,
  patience: 30,
};
