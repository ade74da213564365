import type { GoalRules } from '../engine/goal.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods } from '../engine/workload-pods.ts';

/** The learner must fix the Deployment `bakery` so that two ready Pods serve its page. */
export const check: GoalRules['check'] = (cluster) =>
  checkDeploymentPods(cluster, 'bakery', 2, servesPage);
