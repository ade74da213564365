import type { GoalRules } from '../engine/goal.ts';
import { checkDeploymentPods } from '../engine/own-pods.ts';
import { servesPage } from '../engine/trials/at-work.ts';

export const check: GoalRules['check'] = (cluster) =>
  checkDeploymentPods(cluster, 'bakery', 2, servesPage);
