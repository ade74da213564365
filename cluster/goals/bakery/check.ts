import type { GoalRules } from '../engine/goal.ts';
import { tellWrongPods } from '../engine/own-pods.ts';
import { servesPage } from '../engine/trials/at-work.ts';

export const check: GoalRules['check'] = (cluster) =>
  tellWrongPods(cluster, 'bakery', 2, servesPage);
