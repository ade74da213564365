import type { GoalRules } from '../engine/goal.ts';
import { tellMissingPods } from '../engine/missing-pods.ts';
import { listOwnPods } from '../engine/own-pods.ts';

export const check: GoalRules['check'] = async (cluster) => {
  const missing = await tellMissingPods(cluster, 'locksmith', 2);
  if (missing) return missing;
  for (const { spec } of await listOwnPods(cluster, 'locksmith'))
    for (const { name, securityContext } of [
      ...(spec?.initContainers ?? []),
      ...(spec?.containers ?? []),
    ])
      if (!(securityContext?.runAsNonRoot ?? spec?.securityContext?.runAsNonRoot))
        return `The security setting \`runAsNonRoot\` isn't in effect for \`${name}\`.`;
  return undefined;
};
