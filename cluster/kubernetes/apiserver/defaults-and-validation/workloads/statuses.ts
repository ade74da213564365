import type { FieldError, Job, Namespace, ResourceQuota, Unstructured } from 'course/kit';
import { duplicateValue, invalidValue, requiredValue } from '#apimachinery';
import { checkCounts } from '../fields/counts.ts';
import { findNewErrors } from '../fields/new-errors.ts';
import { errorIf } from '../fields/rule-lists.ts';
import { checkQuotaAmounts } from '../resource-quotas.ts';
import { validateJobStatusUpdate } from './job-status.ts';

type Counts = Readonly<Record<string, number | undefined>>;
type StatusRule = (object: Unstructured, old: Unstructured) => FieldError[];

const ofReplicaSets = [
  counting(
    'replicas',
    'fullyLabeledReplicas',
    'readyReplicas',
    'availableReplicas',
    'observedGeneration',
  ),
  atMost('status.replicas', 'fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'),
  atMost('readyReplicas', 'availableReplicas'),
];

const rules: Readonly<Record<string, readonly StatusRule[]>> = {
  daemonsets: [
    counting(
      'currentNumberScheduled',
      'numberMisscheduled',
      'desiredNumberScheduled',
      'numberReady',
    ),
    counting(
      'observedGeneration',
      'updatedNumberScheduled',
      'numberAvailable',
      'numberUnavailable',
    ),
    counting('collisionCount'),
    checkCollisions,
  ],
  deployments: [
    counting('observedGeneration', 'replicas', 'updatedReplicas', 'readyReplicas'),
    counting('availableReplicas', 'unavailableReplicas', 'collisionCount'),
    atMost('status.replicas', 'updatedReplicas', 'readyReplicas', 'availableReplicas'),
    atMost('readyReplicas', 'availableReplicas'),
    checkCollisions,
  ],
  flowschemas: [checkConditionTypes],
  horizontalpodautoscalers: [counting('currentReplicas', 'desiredReplicas')],
  jobs: [
    counting('active', 'succeeded', 'failed', 'ready', 'terminating'),
    (job, old) => validateJobStatusUpdate(job as Job, old as Job),
  ],
  namespaces: [checkPhase],
  poddisruptionbudgets: [
    counting('disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods'),
  ],
  prioritylevelconfigurations: [checkConditionTypes],
  replicasets: ofReplicaSets,
  replicationcontrollers: ofReplicaSets,
  resourcequotas: [checkUsage],
  statefulsets: [
    counting('replicas', 'readyReplicas', 'currentReplicas', 'updatedReplicas'),
    counting('availableReplicas', 'observedGeneration', 'collisionCount'),
    atMost(
      'status.replicas',
      'readyReplicas',
      'currentReplicas',
      'updatedReplicas',
      'availableReplicas',
    ),
    atMost('status.readyReplicas', 'availableReplicas'),
    checkCollisions,
  ],
};

/**
 * What is impossible in a status that a client sends. The cluster's own controllers are not held to this, for they are the
 * learner's, and their exercises ask for less. Upstream: the Validate*StatusUpdate functions of kubernetes pkg/apis.
 */
export function checkStatus(
  resource: string,
  object: Unstructured,
  old: Unstructured,
): readonly FieldError[] {
  const check = ({ status }: Unstructured) =>
    (rules[resource] ?? []).flatMap((rule) => rule({ ...old, status }, old));
  return findNewErrors(check, object, old);
}

function countsOf({ status }: Unstructured): Counts {
  return (status ?? {}) as Counts;
}

/** None of these is below 0. */
function counting(...names: string[]): StatusRule {
  return (object) => checkCounts('status', countsOf(object), names);
}

/** None of the parts is more than the whole, which is named as in the real text. */
function atMost(whole: string, ...parts: string[]): StatusRule {
  return (object) => {
    const counts = countsOf(object);
    return parts
      .filter((name) => (counts[name] ?? 0) > (counts[whole.replace('status.', '')] ?? 0))
      .map((name) =>
        invalidValue(`status.${name}`, counts[name] ?? 0, `cannot be greater than ${whole}`),
      );
  };
}

function checkCollisions(object: Unstructured, old: Unstructured): FieldError[] {
  const [now, before] = [object, old].map((each) => countsOf(each).collisionCount);
  return errorIf(
    before !== undefined && (now ?? -Infinity) < before,
    invalidValue('status.collisionCount', now ?? 0, 'cannot be decremented'),
  );
}

function checkConditionTypes({ status }: Unstructured): FieldError[] {
  const { conditions = [] } = (status ?? {}) as { conditions?: { type?: string }[] };
  const types = conditions.map(({ type = '' }) => type);
  return types.flatMap((type, at) => [
    ...errorIf(types.indexOf(type) < at, duplicateValue(`status.conditions[${at}].type`, type)),
    ...errorIf(type === '', requiredValue(`status.conditions[${at}].type`)),
  ]);
}

function checkUsage(object: Unstructured): FieldError[] {
  const { hard, used } = (object as ResourceQuota).status ?? {};
  return [...checkQuotaAmounts('status.hard', hard), ...checkQuotaAmounts('status.used', used)];
}

function checkPhase(object: Unstructured): FieldError[] {
  const { metadata, status } = object as Namespace;
  const phase = status?.phase || 'Active';
  const [right, when] = metadata?.deletionTimestamp
    ? ['Terminating', 'not empty']
    : ['Active', 'empty'];
  const why = `may only be '${right}' if \`deletionTimestamp\` is ${when}`;
  return errorIf(phase !== right, invalidValue('status.Phase', phase, why));
}
