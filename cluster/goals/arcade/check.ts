import { t } from '../../../text/messages.ts';
import { checkGpuSlice, listContainerDevices } from '../engine/container-devices.ts';
import type { GoalRules } from '../engine/goal.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

const hasLargeGpu: PodCheck = async (pod, cluster) => {
  const [gpu, ...others] = await listContainerDevices(cluster, pod, pod.spec!.containers[0]!);
  if (gpu?.pool !== 'arcade')
    return t("The simulator is running without one of the arcade's GPUs.");
  if (others.length > 0) return t('The simulator has more than one GPU.');
  return gpu.device === 'gpu-1'
    ? undefined
    : t(
        "The simulator got `{device}`, which has too little memory. A claim can't be replaced while it's in use, so scale the Deployment to 0 first.",
        { device: gpu.device },
      );
};

/** The learner must replace a claim whose selector just misses the only GPU that is large enough. */
export const check: GoalRules['check'] = async (cluster) =>
  (await checkGpuSlice(cluster, ['16Gi', '40Gi'])) ??
  checkDeploymentPods(cluster, 'simulator', 1, hasLargeGpu);
