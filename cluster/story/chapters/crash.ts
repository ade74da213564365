import type { Pod } from 'course/kit';
import { shortNameOf } from '#small-cluster';
import { whatTheDeploymentLacks } from './connections.ts';
import type { Scene } from './scene.ts';
import { machineOf, podsOf } from './view.ts';

const crashes = 3;

export const crash: Scene = {
  title: 'A container keeps crashing',
  begin(cluster) {
    const pod = podsOf(cluster)[0]!;
    machineOf(cluster, pod).crash(pod, crashes - 1);
    return [
      `The container in ${shortNameOf(pod)} crashes. It will crash ${crashes - 1} more times, each time shortly after it starts.`,
    ];
  },
  missing(cluster) {
    const most = Math.max(...podsOf(cluster).map(restarts));
    if (most < crashes) return `the container was restarted ${most} times instead of ${crashes}`;
    return whatTheDeploymentLacks(cluster);
  },
  patience: 120,
};

function restarts({ status }: Pod): number {
  return status?.containerStatuses?.[0]?.restartCount ?? 0;
}
