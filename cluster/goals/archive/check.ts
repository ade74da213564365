import { t } from '../../../text/messages.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import {
  checkExcessPermissions,
  hasPermission,
  isSafeReadOnly,
  type Permission,
} from '../engine/trials/permissions.ts';

/**
 * Allows any permission that the task doesn't forbid, so the `view` ClusterRole is a valid solution
 * too.
 */
function isPermitted(permission: Permission): boolean {
  const showsOtherPods = permission.namespace !== 'archive' && /^pods\b/.test(permission.resource);
  return isSafeReadOnly(permission) && !showsOtherPods;
}

/**
 * The learner must let the user Ada get and list this namespace's Pods, without access to writes,
 * Secrets or other namespaces.
 */
export const check: GoalRules['check'] = async (cluster) => {
  if (!(await hasPermission(cluster, 'ada', { verb: 'list', resource: 'pods' })))
    return t("Ada can't list the Pods.");
  for (const { metadata } of await cluster.list('pods')) {
    if (
      !(await hasPermission(cluster, 'ada', { verb: 'get', resource: 'pods', name: metadata.name }))
    )
      return t("Ada can list the Pods, but can't get `{name}`.", { name: metadata.name });
  }
  if (!(await hasPermission(cluster, 'ada', { verb: 'get', resource: 'pods' })))
    return t('Ada can get the existing Pods, but not a new one.');
  const extra = await checkExcessPermissions(cluster, 'ada', 'Ada', isPermitted);
  return extra ?? checkRunning(cluster, 'archive');
};
