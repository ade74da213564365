import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';

export const prepare: GoalRules['prepare'] = (cluster) => cluster.delete('configmaps', 'aurora');

/** The learner must finish deleting the ConfigMap `aurora`, whose deletion is stuck. */
export const check: GoalRules['check'] = async (cluster) =>
  (await cluster.get('configmaps', 'aurora')) && t('The ship `aurora` is still in the harbor.');
