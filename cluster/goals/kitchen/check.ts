import { t } from '../../../text/messages.ts';
import { checkCaller, startCallers } from '../engine/api-callers.ts';
import type { GoalRules } from '../engine/goal.ts';
import { kitchenScript } from '../engine/goal-scripts.ts';
import {
  checkExcessPermissions,
  hasPermission,
  isSafeReadOnly,
  type Permission,
} from '../engine/trials/permissions.ts';

const callerNames = ['grill', 'salads', 'soups'];

export const prepare: GoalRules['prepare'] = (cluster) =>
  startCallers(cluster, callerNames, kitchenScript);

/** Allows any safe read in the namespace, so the `view` ClusterRole is a valid solution too. */
function isAllowed(permission: Permission): boolean {
  return permission.namespace === 'kitchen' && isSafeReadOnly(permission);
}

/**
 * The learner must find which of three clients keeps relisting ConfigMaps and fix the cause,
 * keeping their access read-only.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const users = new Map<string, string>();
  for (const name of callerNames) {
    const problem = await checkCaller(cluster, name, kitchenScript, async (user) => {
      users.set(user, name);
      return (await hasPermission(cluster, user, { verb: 'watch', resource: 'configmaps' }))
        ? undefined
        : t('One program is still fetching all the orders over and over.');
    });
    if (problem) return problem;
  }
  for (const [user, name] of users) {
    const extra = await checkExcessPermissions(
      cluster,
      user,
      t('The program `{name}`', { name }),
      isAllowed,
    );
    if (extra) return extra;
  }
  return undefined;
};
