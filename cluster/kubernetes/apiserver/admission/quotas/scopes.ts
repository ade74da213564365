import {
  type ApiResource,
  matchesLabelSelector,
  type PersistentVolumeClaim,
  type Pod,
  qosClass,
  type ResourceQuotaSpec,
  type ScopedResourceSelectorRequirement,
  type Unstructured,
} from 'course/kit';

/**
 * Returns true if a quota applies to an object. A quota with scopes only applies to matching Pods
 * and PersistentVolumeClaims.
 * Upstream: kubernetes pkg/quota/v1/evaluator/core/pods.go, podMatchesScopeFunc.
 */
export function isInScope(
  spec: ResourceQuotaSpec | undefined,
  { group, resource }: ApiResource,
  object: Unstructured,
): boolean {
  const { scopes = [], scopeSelector } = spec ?? {};
  const requirements: ScopedResourceSelectorRequirement[] = [
    ...scopes.map((scopeName) => ({ scopeName, operator: 'Exists' }) as const),
    ...(scopeSelector?.matchExpressions ?? []),
  ];
  if (group === '' && resource === 'pods')
    return requirements.every((each) => podMatchesScope(each, object as Pod));
  if (group === '' && resource === 'persistentvolumeclaims')
    return requirements.every((each) => claimMatchesScope(each, object as PersistentVolumeClaim));
  return requirements.length === 0;
}

function claimMatchesScope(
  scope: ScopedResourceSelectorRequirement,
  { spec }: PersistentVolumeClaim,
): boolean {
  return (
    scope.scopeName === 'VolumeAttributesClass' &&
    matchesClass(scope, spec?.volumeAttributesClassName)
  );
}

function podMatchesScope(scope: ScopedResourceSelectorRequirement, pod: Pod): boolean {
  const { activeDeadlineSeconds, priorityClassName } = pod.spec ?? {};
  switch (scope.scopeName) {
    case 'Terminating':
      return activeDeadlineSeconds !== undefined;
    case 'NotTerminating':
      return activeDeadlineSeconds === undefined;
    case 'BestEffort':
      return qosClass(pod) === 'BestEffort';
    case 'NotBestEffort':
      return qosClass(pod) !== 'BestEffort';
    case 'PriorityClass':
      return matchesClass(scope, priorityClassName);
    default:
      return false;
  }
}

function matchesClass({ operator, values }: ScopedResourceSelectorRequirement, name = ''): boolean {
  const requirement = { key: 'class', operator, ...(values && { values }) };
  return matchesLabelSelector({ matchExpressions: [requirement] }, name ? { class: name } : {});
}
