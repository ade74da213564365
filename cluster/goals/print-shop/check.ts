import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { checkStablePods } from '../engine/stable-pods.ts';
import { findContainerByCommand } from '../engine/trials/app-checks.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

const script =
  'sh -ec while true; do echo "News of the town" > /tmp/draft.txt echo "I printed a page." sleep 5 done';

/**
 * The learner must stop `print-shop` from crashing, without changing its script or security
 * settings.
 */
export const check: GoalRules['check'] = async (cluster) =>
  (await checkDeploymentPods(cluster, 'print-shop', 1, checkPress)) ??
  checkStablePods(cluster, 'print-shop', 1);

const checkPress: PodCheck = async (pod, cluster) => {
  const press = findContainerByCommand(pod, script);
  if (!press) return t("The Pod no longer runs the print shop's original script.");
  if (!press.securityContext?.readOnlyRootFilesystem)
    return t('The container no longer has the security setting `readOnlyRootFilesystem`.');
  if (press.securityContext.privileged) return t('The container is now privileged.');
  const log = await readLog(cluster, { pod, container: press.name });
  return log.includes('I printed a page.') ? undefined : t("The press hasn't printed a page.");
};
