import type {
  ContainerStatus,
  Pod,
  PodFailurePolicy,
  PodFailurePolicyRule,
  Stored,
} from 'course/kit';

/** What a rule says about a Pod that has failed. */
export interface Judgement {
  readonly action: string;
  /** Why, for people. */
  readonly message: string;
}

/**
 * The first rule of a Job's `podFailurePolicy` that fits a Pod which has failed; undefined: the failure counts as any other.
 * Upstream: kubernetes pkg/controller/job/pod_failure_policy.go.
 */
export function judgeFailure({ rules }: PodFailurePolicy, pod: Stored<Pod>): Judgement | undefined {
  for (const [index, rule] of rules.entries()) {
    const reason = findExit(rule, pod) ?? findCondition(rule, pod);
    const { action } = rule;
    if (reason) return { action, message: `${reason} matching ${action} rule at index ${index}` };
  }
  return undefined;
}

function findExit({ onExitCodes }: PodFailurePolicyRule, pod: Stored<Pod>): string | undefined {
  if (!onExitCodes) return undefined;
  const { containerName, operator, values } = onExitCodes;
  const exitCodeOf = ({ state }: ContainerStatus) => state?.terminated?.exitCode ?? 0;
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const found = [...containerStatuses, ...initContainerStatuses].find(
    (each) =>
      exitCodeOf(each) !== 0 &&
      (!containerName || each.name === containerName) &&
      values.includes(exitCodeOf(each)) === (operator === 'In'),
  );
  const place = `${pod.metadata.namespace}/${pod.metadata.name}`;
  return (
    found && `Container ${found.name} for pod ${place} failed with exit code ${exitCodeOf(found)}`
  );
}

function findCondition({ onPodConditions = [] }: PodFailurePolicyRule, pod: Stored<Pod>) {
  const found = pod.status?.conditions?.find(({ type, status }) =>
    onPodConditions.some((wanted) => wanted.type === type && (wanted.status || 'True') === status),
  );
  return found && `Pod ${pod.metadata.namespace}/${pod.metadata.name} has condition ${found.type}`;
}
