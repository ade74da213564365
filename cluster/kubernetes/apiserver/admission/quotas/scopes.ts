import {
  matchesLabelSelector,
  type Pod,
  qosClass,
  type ResourceQuotaSpec,
  type ScopedResourceSelectorRequirement,
} from 'course/kit';

/**
 * Returns true if a quota applies to an object. A quota with scopes only applies to matching Pods;
 * `pod` is undefined for other kinds.
 * Upstream: kubernetes pkg/quota/v1/evaluator/core/pods.go, podMatchesScopeFunc.
 */
export function isInScope(spec: ResourceQuotaSpec | undefined, pod: Pod | undefined): boolean {
  const { scopes = [], scopeSelector } = spec ?? {};
  const requirements: ScopedResourceSelectorRequirement[] = [
    ...scopes.map((scopeName) => ({ scopeName, operator: 'Exists' }) as const),
    ...(scopeSelector?.matchExpressions ?? []),
  ];
  return requirements.every((each) => pod !== undefined && podMatchesScope(each, pod));
}

function podMatchesScope(
  { scopeName, operator, values }: ScopedResourceSelectorRequirement,
  pod: Pod,
): boolean {
  const { activeDeadlineSeconds, priorityClassName } = pod.spec ?? {};
  switch (scopeName) {
    case 'Terminating':
      return activeDeadlineSeconds !== undefined;
    case 'NotTerminating':
      return activeDeadlineSeconds === undefined;
    case 'BestEffort':
      return qosClass(pod) === 'BestEffort';
    case 'NotBestEffort':
      return qosClass(pod) !== 'BestEffort';
    case 'PriorityClass': {
      const labels: Record<string, string> = priorityClassName ? { class: priorityClassName } : {};
      const requirement = { key: 'class', operator, ...(values && { values }) };
      return matchesLabelSelector({ matchExpressions: [requirement] }, labels);
    }
    default:
      return false;
  }
}
