import type { Pod } from 'course/kit';
import { shortNameOf } from '#small-cluster';
import type { Chapter } from './chapter.ts';
import { describePendingDeployment } from './connections.ts';
import { getMachine, listWebPods } from './web-state.ts';

const crashes = 3;

export const crash: Chapter = {
  title: 'A container keeps crashing',
  start(cluster) {
    const pod = listWebPods(cluster)[0]!;
    getMachine(cluster, pod).crash(pod, crashes - 1);
    return [
      `The container in ${shortNameOf(pod)} crashes. It will crash ${crashes - 1} more times, each time shortly after it starts.`,
    ];
  },
  describePending(cluster) {
    const maxRestarts = Math.max(...listWebPods(cluster).map(getRestartCount));
    if (maxRestarts < crashes)
      return `the container was restarted ${maxRestarts} times instead of ${crashes}`;
    return describePendingDeployment(cluster);
  },
  timeoutSeconds: 120,
};

function getRestartCount({ status }: Pod): number {
  return status?.containerStatuses?.[0]?.restartCount ?? 0;
}
