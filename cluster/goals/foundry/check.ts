import type { GoalRules } from '../engine/goal.ts';
import { toMilliValue } from '../engine/quantities.ts';
import { checkStablePods } from '../engine/stable-pods.ts';
import { findContainerByCommand } from '../engine/trials/app-checks.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

const iron = '100M';
const command = `stress --vm 1 --vm-bytes ${iron} --vm-hang 0`;
const highestLimit = '512Mi';

export const check: GoalRules['check'] = async (cluster) =>
  (await checkDeploymentPods(cluster, 'foundry', 1, melts)) ??
  checkStablePods(cluster, 'foundry', 1);

const melts: PodCheck = async (pod, cluster) => {
  const furnace = findContainerByCommand(pod, command);
  if (!furnace) return "The furnace's command or arguments have changed.";
  const limit = toMilliValue(furnace.resources?.limits?.memory);
  if (limit === 0 || limit > toMilliValue(highestLimit))
    return `The furnace must have a memory limit of at most ${highestLimit}.`;
  // On a busy computer, it can take longer to fill the memory than the Pods are watched.
  if (limit <= toMilliValue(iron)) return "The furnace doesn't stay running.";
  const log = await readLog(cluster, { pod, container: furnace.name });
  return log ? undefined : "The furnace hasn't started melting.";
};
