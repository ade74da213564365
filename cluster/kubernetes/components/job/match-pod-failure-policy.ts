import type {
  ContainerStatus,
  Pod,
  PodFailurePolicy,
  PodFailurePolicyRule,
  Stored,
} from 'course/kit';

/** The outcome of the rule that matched a failed Pod. */
export interface FailurePolicyMatch {
  readonly action: string;
  /** A human-readable explanation. */
  readonly message: string;
}

/**
 * Finds the first `podFailurePolicy` rule that matches a failed Pod. Returns undefined if none
 * does, in which case the failure counts normally.
 * Upstream: kubernetes pkg/controller/job/pod_failure_policy.go.
 */
export function matchPodFailurePolicy(
  { rules }: PodFailurePolicy,
  pod: Stored<Pod>,
): FailurePolicyMatch | undefined {
  for (const [index, rule] of rules.entries()) {
    const reason = matchOnExitCodes(rule, pod) ?? matchOnPodConditions(rule, pod);
    const { action } = rule;
    if (reason) return { action, message: `${reason} matching ${action} rule at index ${index}` };
  }
  return undefined;
}

function matchOnExitCodes(
  { onExitCodes }: PodFailurePolicyRule,
  pod: Stored<Pod>,
): string | undefined {
  if (!onExitCodes) return undefined;
  const { containerName, operator, values } = onExitCodes;
  const exitCodeOf = ({ state }: ContainerStatus) => state?.terminated?.exitCode ?? 0;
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const container = [...containerStatuses, ...initContainerStatuses].find(
    (each) =>
      exitCodeOf(each) !== 0 &&
      (!containerName || each.name === containerName) &&
      values.includes(exitCodeOf(each)) === (operator === 'In'),
  );
  const podKey = `${pod.metadata.namespace}/${pod.metadata.name}`;
  return (
    container &&
    `Container ${container.name} for pod ${podKey} failed with exit code ${exitCodeOf(container)}`
  );
}

function matchOnPodConditions({ onPodConditions = [] }: PodFailurePolicyRule, pod: Stored<Pod>) {
  const condition = pod.status?.conditions?.find(({ type, status }) =>
    onPodConditions.some(
      (pattern) => pattern.type === type && (pattern.status || 'True') === status,
    ),
  );
  return (
    condition &&
    `Pod ${pod.metadata.namespace}/${pod.metadata.name} has condition ${condition.type}`
  );
}
