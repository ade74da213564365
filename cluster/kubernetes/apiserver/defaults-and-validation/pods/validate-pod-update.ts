// Validation of updates to a Pod's spec.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodUpdate and
// ValidatePodEphemeralContainersUpdate.

import {
  type Container,
  deepEqual,
  type EphemeralContainer,
  type FieldError,
  type NodeSelectorRequirement,
  type NodeSelectorTerm,
  type PodSchedulingGate,
  type PodSpec,
  type Toleration,
} from 'course/kit';
import { forbiddenValue, invalidValue } from '#apimachinery';
import { asGoValue } from '../fields/go-struct.ts';
import { between, each, maxInt32 } from '../fields/rules.ts';
import { forbiddenIf, invalidIf, requiredIf, validateEach } from '../fields/validators.ts';
import { validateImageWhitespace } from './validate-container.ts';
import { validateTolerations } from './validate-tolerations.ts';

const mutableFields = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

/** The error for any change that has no more specific rule. */
export const immutableSpecError = forbiddenValue(
  'spec',
  `pod updates may not change fields other than ${mutableFields}`,
);

/**
 * Rejects the changes that an existing Pod's spec doesn't allow. Each mutable field has its own
 * rule. To catch everything else, those fields are reset to their old values and the two specs are
 * compared.
 */
export function validatePodUpdate(spec: PodSpec, old: PodSpec): FieldError[] {
  const lists = ['containers', 'initContainers'] as const;
  const resized = lists.find((list) => (spec[list] ?? []).length !== (old[list] ?? []).length);
  if (resized)
    return [forbiddenValue(`spec.${resized}`, 'pod updates may not add or remove containers')];
  const imageErrors = lists.flatMap((list) => validateImages(`spec.${list}`, spec[list]));
  const deadlineErrors = validateDeadlineUpdate(
    spec.activeDeadlineSeconds,
    old.activeDeadlineSeconds,
  );
  if (deadlineErrors.length > 0) return [...imageErrors, ...deadlineErrors];
  return [
    ...imageErrors,
    ...validateOnlyAddedTolerations(spec.tolerations, old.tolerations),
    ...validateTolerations('spec.tolerations', spec.tolerations),
    ...validateOnlyDeletedGates(spec.schedulingGates, old.schedulingGates),
    ...(isGated(old) ? validateNodeConstraintsUpdate(spec, old) : []),
    ...validateEphemeralContainersUpdate(spec.ephemeralContainers, old.ephemeralContainers),
    ...(deepEqual(resetMutableFields(spec, old), old) ? [] : [immutableSpecError]),
  ];
}

/** Returns true if scheduling gates still keep the Pod from being scheduled. */
export function isGated({ schedulingGates = [] }: PodSpec): boolean {
  return schedulingGates.length > 0;
}

/**
 * Returns the new spec with all mutable fields reset to their old values, for comparison with the
 * old spec.
 */
function resetMutableFields(spec: PodSpec, old: PodSpec): PodSpec {
  const { activeDeadlineSeconds, tolerations, schedulingGates, nodeSelector } = old;
  const restore = (list: 'containers' | 'initContainers') =>
    spec[list]?.map((each, i) => ({ ...each, image: old[list]![i]!.image }));
  const { nodeAffinity: _, ...podAffinities } = spec.affinity ?? {};
  const hasAffinity = old.affinity ?? Object.keys(podAffinities).length > 0;
  const affinity = hasAffinity
    ? { ...podAffinities, nodeAffinity: old.affinity?.nodeAffinity }
    : undefined;
  return {
    ...spec,
    activeDeadlineSeconds,
    tolerations,
    schedulingGates,
    ...(isGated(old) && { nodeSelector, affinity }),
    containers: restore('containers') ?? [],
    initContainers: restore('initContainers'),
    // Writes to the `ephemeralcontainers` and `binding` subresources arrive here as updates.
    ephemeralContainers: old.ephemeralContainers,
    nodeName: old.nodeName ? spec.nodeName : undefined,
  };
}

const validateImages = each<Container>((path, container) => [
  ...requiredIf(!container.image, `${path}.image`),
  ...validateImageWhitespace(path, container),
]);

function validateEphemeralContainersUpdate(
  updated: readonly EphemeralContainer[] = [],
  old: typeof updated = [],
): FieldError[] {
  return old.flatMap((oldContainer) => {
    const container = updated.find(({ name }) => name === oldContainer.name);
    const message = `existing ephemeral containers "${oldContainer.name}" may not be ${container ? 'changed' : 'removed\n'}`;
    return forbiddenIf(!deepEqual(container, oldContainer), 'spec.ephemeralContainers', message);
  });
}

function validateDeadlineUpdate(
  deadline: number | undefined,
  old: number | undefined,
): FieldError[] {
  const path = 'spec.activeDeadlineSeconds';
  if (deadline === undefined)
    return invalidIf(old, path, null, 'must not update from a positive integer to nil value');
  const errors = between(0, maxInt32)(path, deadline);
  return errors.length > 0
    ? errors
    : invalidIf(
        old && deadline > old,
        path,
        deadline,
        'must be less than or equal to previous value',
      );
}

function validateOnlyAddedTolerations(
  updated: readonly Toleration[] = [],
  old: typeof updated = [],
): FieldError[] {
  const isPreserved = ({ tolerationSeconds: _, ...oldToleration }: Toleration) =>
    updated.some(({ tolerationSeconds: _, ...each }) => deepEqual(each, oldToleration));
  return forbiddenIf(
    !old.every(isPreserved),
    'spec.tolerations',
    'existing toleration can not be modified except its tolerationSeconds',
  );
}

function validateOnlyDeletedGates(
  updated: readonly PodSchedulingGate[] = [],
  old: typeof updated = [],
): FieldError[] {
  return validateEach('spec.schedulingGates', updated, (path, { name = '' }) =>
    forbiddenIf(
      !old.some((gate) => gate.name === name),
      `${path}.name`,
      `only deletion is allowed, but found new scheduling gate '${name}'`,
    ),
  );
}

/** While a Pod is gated, its node constraints may be narrowed but never widened. */
function validateNodeConstraintsUpdate(spec: PodSpec, old: PodSpec): FieldError[] {
  const isPreserved = Object.entries(old.nodeSelector ?? {}).every(
    ([key, value]) => spec.nodeSelector?.[key] === value,
  );
  const message = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
  return [
    ...invalidIf(!isPreserved, 'spec.nodeSelector', spec.nodeSelector ?? null, message),
    ...validateNodeSelectorTermsUpdate(termsOf(spec), termsOf(old)),
  ];
}

function termsOf({ affinity }: PodSpec): readonly NodeSelectorTerm[] | undefined {
  return affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
}

function validateNodeSelectorTermsUpdate(
  updated: readonly NodeSelectorTerm[] | undefined,
  old: readonly NodeSelectorTerm[] = [],
): FieldError[] {
  const path =
    'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms';
  if (old.length > 0 && updated?.length !== old.length)
    return [
      invalidValue(
        path,
        asGoValue(updated, 'v1.NodeSelectorTerm'),
        'no additions/deletions to non-empty NodeSelectorTerms list are allowed',
      ),
    ];
  const startsWith = (list: NodeSelectorRequirement[] = [], prefix: typeof list = []) =>
    deepEqual(list.slice(0, prefix.length), prefix);
  return old.flatMap(({ matchExpressions, matchFields }, i) => {
    const isPreserved =
      startsWith(updated![i]!.matchExpressions, matchExpressions) &&
      startsWith(updated![i]!.matchFields, matchFields);
    return invalidIf(
      !isPreserved,
      `${path}[${i}]`,
      asGoValue(updated![i], 'v1.NodeSelectorTerm'),
      'only additions are allowed (no mutations or deletions)',
    );
  });
}
