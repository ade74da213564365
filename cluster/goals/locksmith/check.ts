import { t } from '../../../text/messages.ts';
import { listContainers } from '../../kubernetes/objects/pod-resources.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules } from '../engine/goal.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

/**
 * The learner must get both `locksmith` Pods to start while keeping the Deployment's security
 * setting in effect.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const problem = await checkReplicas(cluster, 'locksmith', 2);
  if (problem) return problem;
  for (const { spec } of await listReadyPods(cluster, 'locksmith')) {
    for (const { name, securityContext } of listContainers({ spec })) {
      if (!(securityContext?.runAsNonRoot ?? spec?.securityContext?.runAsNonRoot))
        return t("The security setting `runAsNonRoot` isn't in effect for `{name}`.", { name });
    }
  }
  return undefined;
};
