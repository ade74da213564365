import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import { answersUrl } from '../engine/network/follow-call.ts';
import { listOwnPods } from '../engine/own-pods.ts';

const url = 'http://ferry:8080';

export const check: GoalRules['check'] = async (cluster) => {
  const stopped = await checkRunning(cluster, 'ferry', 'passenger');
  if (stopped) return stopped;
  const passengers = await listOwnPods(cluster, 'passenger');
  if (await answersUrl(cluster, passengers, url, await listOwnPods(cluster, 'ferry')))
    return undefined;
  return `The passenger gets no response from the ferry at \`${url}\`.`;
};
