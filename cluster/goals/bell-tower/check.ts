import type { GoalRules } from '../engine/goal.ts';
import { tellMissingPods } from '../engine/missing-pods.ts';
import { checkPods, listOwnPods } from '../engine/own-pods.ts';
import { isHealthy } from '../engine/part-health.ts';
import { servesPage } from '../engine/trials/at-work.ts';
import { waitForPods } from '../engine/wait-for-pods.ts';

export { mistake } from './mistake.ts';

export const prepare: GoalRules['prepare'] = (cluster) => waitForPods(cluster, 'bell', 3);

/** Counts the Pods directly, because the buggy controller reports wrong replica counts. */
export const check: GoalRules['check'] = async (cluster) => {
  // Check this first, because a stopped controller leaves stale counts.
  if (!(await isHealthy(cluster, 'controller-manager'))) return "A controller isn't running.";
  const missing = await tellMissingPods(cluster, 'bell', 3);
  if (missing) return missing;
  const bells = await listOwnPods(cluster, 'bell');
  if (bells.length < 3) return `The town hears ${bells.length} of 3 bells.`;
  return checkPods(cluster, bells, servesPage);
};
