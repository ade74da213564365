import { tellStopped } from '../playing/deployed-pods.ts';
import type { GoalRules } from '../playing/goal.ts';
import { answersUrl } from '../playing/network/follow-call.ts';
import { listOwnPods } from '../playing/own-pods.ts';

const url = 'http://ferry:8080';

export const check: GoalRules['check'] = async (cluster) => {
  const stopped = await tellStopped(cluster, 'ferry', 'passenger');
  if (stopped) return stopped;
  const passengers = await listOwnPods(cluster, 'passenger');
  if (await answersUrl(cluster, passengers, url, await listOwnPods(cluster, 'ferry')))
    return undefined;
  return `The passenger gets no response from the ferry at \`${url}\`.`;
};
