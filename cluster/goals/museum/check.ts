import type { GoalRules } from '../playing/goal.ts';
import { readVariable } from '../playing/network/app-pods.ts';
import { type PodCheck, tellWrongPods } from '../playing/own-pods.ts';
import { servesPage } from '../playing/trying/at-work.ts';

const opening = '10:00';

export const check: GoalRules['check'] = async (cluster) => {
  const wanted = (await cluster.get('deployments', 'museum'))?.spec?.replicas || 1;
  return tellWrongPods(cluster, 'museum', wanted, knowsOpening, servesPage);
};

const knowsOpening: PodCheck = async (pod, cluster) =>
  (await readVariable(cluster, pod, 'OPEN')).trim() === opening
    ? undefined
    : `The museum is running, but its variable \`OPEN\` isn't \`${opening}\`. A container only gets its variables when it starts.`;
