import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { toMilliValue } from '../engine/quantities.ts';
import { checkStablePods } from '../engine/stable-pods.ts';
import { findContainerByCommand } from '../engine/trials/app-checks.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

const command = 'stress --vm 1 --vm-bytes 100M --vm-hang 0';
const allocatedMemory = '100Mi';
const maxMemoryLimit = '512Mi';

/**
 * The learner must keep `foundry` running with the same command, under a memory limit of at most
 * 512Mi.
 */
export const check: GoalRules['check'] = async (cluster) =>
  (await checkDeploymentPods(cluster, 'foundry', 1, checkFurnace)) ??
  checkStablePods(cluster, 'foundry', 1);

const checkFurnace: PodCheck = async (pod, cluster) => {
  const furnace = findContainerByCommand(pod, command);
  if (!furnace) return t("The furnace's command or arguments have changed.");
  const limit = toMilliValue(
    furnace.resources?.limits?.memory ?? pod.spec?.resources?.limits?.memory,
  );
  if (limit === 0 || limit > toMilliValue(maxMemoryLimit))
    return t('The furnace must have a memory limit of at most {maxMemoryLimit}.', {
      maxMemoryLimit,
    });
  // On a busy machine, filling the memory can take longer than we watch the Pods, so reject a limit
  // that's too low up front.
  if (limit <= toMilliValue(allocatedMemory)) return t("The furnace doesn't stay running.");
  const log = await readLog(cluster, { pod, container: furnace.name });
  return log ? undefined : t("The furnace hasn't started melting.");
};
