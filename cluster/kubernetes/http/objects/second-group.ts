import type { Unstructured } from 'course/kit';
import { findPodSpec } from '../../objects/find-pod-spec.ts';
import { listContainers } from './unconfined-pods.ts';

/**
 * A sandbox without root maps one group, which its processes and its files both have. So `fsGroup` cannot be a second one. An edit of
 * `before` is warned of what it brings in.
 */
export function warnOfSecondGroup(
  resource: string,
  object: Unstructured,
  before?: Unstructured,
): string[] {
  const known = before ? warnOfSecondGroup(resource, before) : [];
  const spec = findPodSpec(resource, object)?.spec;
  const ofPod = spec?.securityContext;
  const fsGroup = ofPod?.fsGroup;
  if (!spec || typeof fsGroup !== 'number') return [];
  const warnings = listContainers(spec).flatMap(({ name, securityContext: own }) => {
    const user = own?.runAsUser ?? ofPod?.runAsUser;
    const group = own?.runAsGroup ?? ofPod?.runAsGroup;
    if ((group ?? (user ? fsGroup : 0)) === fsGroup) return [];
    const why = group === undefined ? 'has no non-root runAsUser' : `has runAsGroup ${group}`;
    return `container "${name}" ${why}, so \`id\` and the files in its volumes won't show fsGroup ${fsGroup}: in this cluster, a container has only one group. It can still use its volumes`;
  });
  return warnings.filter((each) => !known.includes(each));
}
