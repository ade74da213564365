import type { Unstructured } from 'course/kit';
import { findPodSpec } from '../../objects/find-pod-spec.ts';
import { listContainers } from './unconfined-pods.ts';

/**
 * Warns about containers whose `fsGroup` differs from their primary group. A rootless sandbox maps
 * only one group, which its processes and files share. For an update, omits warnings that already
 * applied to `before`.
 */
export function getFsGroupWarnings(
  resource: string,
  object: Unstructured,
  before?: Unstructured,
): string[] {
  const previousWarnings = before ? getFsGroupWarnings(resource, before) : [];
  const spec = findPodSpec(resource, object)?.spec;
  const podContext = spec?.securityContext;
  const fsGroup = podContext?.fsGroup;
  if (!spec || typeof fsGroup !== 'number') return [];
  const warnings = listContainers(spec).flatMap(({ name, securityContext: containerContext }) => {
    const user = containerContext?.runAsUser ?? podContext?.runAsUser;
    const group = containerContext?.runAsGroup ?? podContext?.runAsGroup;
    if ((group ?? (user ? fsGroup : 0)) === fsGroup) return [];
    const reason = group === undefined ? 'has no non-root runAsUser' : `has runAsGroup ${group}`;
    return `container "${name}" ${reason}, so \`id\` and the files in its volumes won't show fsGroup ${fsGroup}: in this cluster, a container has only one group. It can still use its volumes`;
  });
  return warnings.filter((each) => !previousWarnings.includes(each));
}
