import type { FieldError, Job, Namespace, ResourceQuota, Unstructured } from 'course/kit';
import { invalidValue } from '#apimachinery';
import { validateNonNegativeFields } from '../fields/counts.ts';
import { findNewErrors } from '../fields/new-errors.ts';
import { duplicateIf, invalidIf, requiredIf } from '../fields/validators.ts';
import { validateQuotaAmounts } from '../resource-quotas.ts';
import { validateJobStatusUpdate } from './job-status.ts';

type Counts = Readonly<Record<string, number | undefined>>;
type StatusRule = (object: Unstructured, old: Unstructured) => FieldError[];

const replicaSetRules = [
  nonNegative(
    'replicas',
    'fullyLabeledReplicas',
    'readyReplicas',
    'availableReplicas',
    'observedGeneration',
  ),
  atMost('status.replicas', 'fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'),
  atMost('readyReplicas', 'availableReplicas'),
];

const rulesByResource: Readonly<Record<string, readonly StatusRule[]>> = {
  daemonsets: [
    nonNegative(
      'currentNumberScheduled',
      'numberMisscheduled',
      'desiredNumberScheduled',
      'numberReady',
    ),
    nonNegative(
      'observedGeneration',
      'updatedNumberScheduled',
      'numberAvailable',
      'numberUnavailable',
    ),
    nonNegative('collisionCount'),
    validateCollisionCount,
  ],
  deployments: [
    nonNegative('observedGeneration', 'replicas', 'updatedReplicas', 'readyReplicas'),
    nonNegative('availableReplicas', 'unavailableReplicas', 'collisionCount'),
    atMost('status.replicas', 'updatedReplicas', 'readyReplicas', 'availableReplicas'),
    atMost('readyReplicas', 'availableReplicas'),
    validateCollisionCount,
  ],
  flowschemas: [validateConditionTypes],
  horizontalpodautoscalers: [nonNegative('currentReplicas', 'desiredReplicas')],
  jobs: [
    nonNegative('active', 'succeeded', 'failed', 'ready', 'terminating'),
    (job, old) => validateJobStatusUpdate(job as Job, old as Job),
  ],
  namespaces: [validateNamespacePhase],
  poddisruptionbudgets: [
    nonNegative('disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods'),
  ],
  prioritylevelconfigurations: [validateConditionTypes],
  replicasets: replicaSetRules,
  replicationcontrollers: replicaSetRules,
  resourcequotas: [validateQuotaStatus],
  statefulsets: [
    nonNegative('replicas', 'readyReplicas', 'currentReplicas', 'updatedReplicas'),
    nonNegative('availableReplicas', 'observedGeneration', 'collisionCount'),
    atMost(
      'status.replicas',
      'readyReplicas',
      'currentReplicas',
      'updatedReplicas',
      'availableReplicas',
    ),
    atMost('status.readyReplicas', 'availableReplicas'),
    validateCollisionCount,
  ],
};

/**
 * Validates a status sent by a client. The cluster's own controllers are exempt, because learners
 * write them and their exercises require less.
 * Upstream: the Validate*StatusUpdate functions in kubernetes pkg/apis.
 */
export function validateStatusUpdate(
  resource: string,
  object: Unstructured,
  old: Unstructured,
): readonly FieldError[] {
  const validate = ({ status }: Unstructured) =>
    (rulesByResource[resource] ?? []).flatMap((rule) => rule({ ...old, status }, old));
  return findNewErrors(validate, object, old);
}

function getCounts({ status }: Unstructured): Counts {
  return (status ?? {}) as Counts;
}

/** Builds a rule that none of the named counts is negative. */
function nonNegative(...names: string[]): StatusRule {
  return (object) => validateNonNegativeFields('status', getCounts(object), names);
}

/**
 * Builds a rule that none of the named counts exceeds `total`, which is spelled as in upstream's
 * error message.
 */
function atMost(total: string, ...names: string[]): StatusRule {
  return (object) => {
    const counts = getCounts(object);
    return names
      .filter((name) => (counts[name] ?? 0) > (counts[total.replace('status.', '')] ?? 0))
      .map((name) =>
        invalidValue(`status.${name}`, counts[name] ?? 0, `cannot be greater than ${total}`),
      );
  };
}

function validateCollisionCount(object: Unstructured, old: Unstructured): FieldError[] {
  const [count, oldCount] = [object, old].map((each) => getCounts(each).collisionCount);
  return invalidIf(
    oldCount !== undefined && (count ?? -Infinity) < oldCount,
    'status.collisionCount',
    count ?? 0,
    'cannot be decremented',
  );
}

function validateConditionTypes({ status }: Unstructured): FieldError[] {
  const { conditions = [] } = (status ?? {}) as { conditions?: { type?: string }[] };
  const types = conditions.map(({ type = '' }) => type);
  return types.flatMap((type, i) => [
    ...duplicateIf(types.indexOf(type) < i, `status.conditions[${i}].type`, type),
    ...requiredIf(type === '', `status.conditions[${i}].type`),
  ]);
}

function validateQuotaStatus(object: Unstructured): FieldError[] {
  const { hard, used } = (object as ResourceQuota).status ?? {};
  return [
    ...validateQuotaAmounts('status.hard', hard),
    ...validateQuotaAmounts('status.used', used),
  ];
}

function validateNamespacePhase(object: Unstructured): FieldError[] {
  const { metadata, status } = object as Namespace;
  const phase = status?.phase || 'Active';
  const [expected, timestampState] = metadata?.deletionTimestamp
    ? ['Terminating', 'not empty']
    : ['Active', 'empty'];
  const detail = `may only be '${expected}' if \`deletionTimestamp\` is ${timestampState}`;
  return invalidIf(phase !== expected, 'status.Phase', phase, detail);
}
