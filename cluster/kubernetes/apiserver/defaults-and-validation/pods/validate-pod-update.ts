// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodUpdate and ValidatePodEphemeralContainersUpdate.
import {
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
import { between, each, forbiddenIf, invalidIf, largestInt32, required } from './rules.ts';
import { checkTolerations } from './validate-tolerations.ts';

const changeable = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

/** The refusal of a change that has no rule of its own. */
export const fixedSpec = forbiddenValue(
  'spec',
  `pod updates may not change fields other than ${changeable}`,
);

/** What of a change is not allowed once a Pod is there. */
export function checkPodUpdate(spec: PodSpec, old: PodSpec): FieldError[] {
  const lists = ['containers', 'initContainers'] as const;
  const resized = lists.find((list) => (spec[list] ?? []).length !== (old[list] ?? []).length);
  if (resized)
    return [forbiddenValue(`spec.${resized}`, 'pod updates may not add or remove containers')];
  const images = lists.flatMap((list) => checkImages(`spec.${list}`, spec[list]));
  const deadline = checkDeadline(spec.activeDeadlineSeconds, old.activeDeadlineSeconds);
  if (deadline.length > 0) return [...images, ...deadline];
  return [
    ...images,
    ...checkOldTolerations(spec.tolerations, old.tolerations),
    ...checkTolerations('spec.tolerations', spec.tolerations),
    ...checkGates(spec.schedulingGates, old.schedulingGates),
    ...(isGated(old) ? checkNarrowing(spec, old) : []),
    ...checkGuests(spec.ephemeralContainers, old.ephemeralContainers),
    ...(deepEqual(withoutChangeable(spec, old), old) ? [] : [fixedSpec]),
  ];
}

/** Whether a Pod still waits before the scheduler may try it. */
export function isGated({ schedulingGates = [] }: PodSpec): boolean {
  return schedulingGates.length > 0;
}

/** The new spec with the old values where a change is allowed. */
function withoutChangeable(spec: PodSpec, old: PodSpec): PodSpec {
  const { activeDeadlineSeconds, tolerations, schedulingGates, nodeSelector } = old;
  const restore = (list: 'containers' | 'initContainers') =>
    spec[list]?.map((each, i) => ({ ...each, image: old[list]![i]!.image }));
  const { nodeAffinity: _, ...neighbours } = spec.affinity ?? {};
  const hasAffinity = old.affinity ?? Object.keys(neighbours).length > 0;
  const affinity = hasAffinity
    ? { ...neighbours, nodeAffinity: old.affinity?.nodeAffinity }
    : undefined;
  return {
    ...spec,
    activeDeadlineSeconds,
    tolerations,
    schedulingGates,
    ...(isGated(old) && { nodeSelector, affinity }),
    containers: restore('containers') ?? [],
    initContainers: restore('initContainers'),
    // The subresources `ephemeralcontainers` and `binding` arrive as updates.
    ephemeralContainers: old.ephemeralContainers,
    nodeName: old.nodeName ? spec.nodeName : undefined,
  };
}

const checkImages = each<{ image?: string }>((field, { image = '' }) => [
  ...required()(`${field}.image`, image),
  ...invalidIf(
    image !== image.trim(),
    `${field}.image`,
    image,
    'must not have leading or trailing whitespace',
  ),
]);

function checkGuests(now: readonly EphemeralContainer[] = [], old: typeof now = []): FieldError[] {
  return old.flatMap((guest) => {
    const found = now.find(({ name }) => name === guest.name);
    const why = `existing ephemeral containers "${guest.name}" may not be ${found ? 'changed' : 'removed\n'}`;
    return forbiddenIf(!deepEqual(found, guest), 'spec.ephemeralContainers', why);
  });
}

function checkDeadline(deadline: number | undefined, old: number | undefined): FieldError[] {
  const field = 'spec.activeDeadlineSeconds';
  if (deadline === undefined)
    return invalidIf(old, field, null, 'must not update from a positive integer to nil value');
  const wrong = between(0, largestInt32)(field, deadline);
  return wrong.length > 0
    ? wrong
    : invalidIf(
        old && deadline > old,
        field,
        deadline,
        'must be less than or equal to previous value',
      );
}

function checkOldTolerations(now: readonly Toleration[] = [], old: typeof now = []): FieldError[] {
  const isKept = ({ tolerationSeconds: _, ...before }: Toleration) =>
    now.some(({ tolerationSeconds: _, ...each }) => deepEqual(each, before));
  return forbiddenIf(
    !old.every(isKept),
    'spec.tolerations',
    'existing toleration can not be modified except its tolerationSeconds',
  );
}

function checkGates(now: readonly PodSchedulingGate[] = [], old: typeof now = []): FieldError[] {
  return each<PodSchedulingGate>((field, { name = '' }) =>
    forbiddenIf(
      !old.some((gate) => gate.name === name),
      `${field}.name`,
      `only deletion is allowed, but found new scheduling gate '${name}'`,
    ),
  )('spec.schedulingGates', now);
}

/** Behind a gate, a Pod can be given fewer nodes to choose from, and never more. */
function checkNarrowing(spec: PodSpec, old: PodSpec): FieldError[] {
  const isKept = Object.entries(old.nodeSelector ?? {}).every(
    ([key, value]) => spec.nodeSelector?.[key] === value,
  );
  const why = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
  return [
    ...invalidIf(!isKept, 'spec.nodeSelector', spec.nodeSelector ?? null, why),
    ...checkTerms(termsOf(spec), termsOf(old)),
  ];
}

function termsOf({ affinity }: PodSpec): readonly NodeSelectorTerm[] | undefined {
  return affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
}

function quoteTerm({ matchExpressions, matchFields }: NodeSelectorTerm): object {
  const quote = (list?: readonly NodeSelectorRequirement[]) =>
    list?.map(({ key = '', operator = '', values = null }) => ({
      Key: key,
      Operator: operator,
      Values: values,
    })) ?? null;
  return { MatchExpressions: quote(matchExpressions), MatchFields: quote(matchFields) };
}

function checkTerms(
  now: readonly NodeSelectorTerm[] | undefined,
  old: readonly NodeSelectorTerm[] = [],
): FieldError[] {
  const field =
    'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms';
  if (old.length > 0 && now?.length !== old.length)
    return [
      invalidValue(
        field,
        now?.map(quoteTerm) ?? null,
        'no additions/deletions to non-empty NodeSelectorTerms list are allowed',
      ),
    ];
  const begins = (list: NodeSelectorRequirement[] = [], start: typeof list = []) =>
    deepEqual(list.slice(0, start.length), start);
  return old.flatMap(({ matchExpressions, matchFields }, i) => {
    const isKept =
      begins(now![i]!.matchExpressions, matchExpressions) &&
      begins(now![i]!.matchFields, matchFields);
    return invalidIf(
      !isKept,
      `${field}[${i}]`,
      quoteTerm(now![i]!),
      'only additions are allowed (no mutations or deletions)',
    );
  });
}
