import { checkCaller, startCallers } from '../engine/api-callers.ts';
import type { GoalRules } from '../engine/goal.ts';
import {
  checkExcessPermissions,
  hasPermission,
  isSafeReadOnly,
  type Permission,
} from '../engine/trials/permissions.ts';

const cooks = ['grill', 'salads', 'soups'];
/** As an informer: when the watch ends, it begins again with a list. */
const loop = "ask ''; ask '?watch=true'; sleep 1";

export const prepare: GoalRules['prepare'] = (cluster) => startCallers(cluster, cooks, loop);

/** The ClusterRole `view` is an honest way, too. */
function isHarmless(right: Permission): boolean {
  return right.namespace === 'kitchen' && isSafeReadOnly(right);
}

export const check: GoalRules['check'] = async (cluster) => {
  const users = new Map<string, string>();
  for (const name of cooks) {
    const problem = await checkCaller(cluster, name, loop, async (user) => {
      users.set(user, name);
      return (await hasPermission(cluster, user, { verb: 'watch', resource: 'configmaps' }))
        ? undefined
        : 'One program is still fetching all the orders over and over.';
    });
    if (problem) return problem;
  }
  for (const [user, name] of users) {
    const extra = await checkExcessPermissions(
      cluster,
      user,
      `The program \`${name}\``,
      isHarmless,
    );
    if (extra) return extra;
  }
  return undefined;
};
