import type { GoalRules } from '../engine/goal.ts';
import { listOwnPods, type PodCheck, tellWrongPods } from '../engine/own-pods.ts';
import { requestOf, thousandths } from '../engine/requested.ts';
import { servesPage } from '../engine/trials/at-work.ts';

const allowed = '2500m';
const needed = '250m';

/** Two singers come, and the others are refused. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  const counts = async () => (await cluster.get('resourcequotas', 'town'))?.status?.used;
  if (!(await cluster.waitFor(async () => Boolean(await counts()))))
    throw new Error("the quota isn't tracking usage.");
  await cluster.patch('deployments', 'choir', { spec: { replicas: 4 } });
  const hasTwo = async () => (await cluster.list('pods')).length === 2;
  if (!(await cluster.waitFor(hasTwo))) throw new Error("the singers didn't start.");
};

export const check: GoalRules['check'] = async (cluster) => {
  const quota = await cluster.get('resourcequotas', 'town');
  if (thousandths(quota?.spec?.hard?.['requests.cpu']) !== thousandths(allowed))
    return `The town allows the choir ${allowed} of CPU. Restore that value in the quota \`town\`.`;
  return tellWrongPods(cluster, 'choir', 4, requestsItsShare, servesPage);
};

/** Pods that came in while the quota was away keep running, so their requests are added up here. */
const requestsItsShare: PodCheck = async (singer, cluster) => {
  if (requestOf(singer, 'cpu') < thousandths(needed))
    return `A singer needs ${needed} of CPU, but requests less.`;
  const singers = await listOwnPods(cluster, 'choir');
  if (singers.reduce((sum, each) => sum + requestOf(each, 'cpu'), 0) > thousandths(allowed))
    return `Together, the singers request more than the ${allowed} of CPU that the town allows.`;
  return undefined;
};
