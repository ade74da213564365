import { deepEqual, type FieldError, type PodSpec, type Toleration } from 'course/kit';
import { forbiddenValue, invalidValue } from '#apimachinery';

const changeable = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

/** What of a change is not allowed once a Pod is there. Settled by kubernetes pkg/apis/core/validation/validation.go, ValidatePodUpdate. */
export function checkPodUpdate(spec: PodSpec, old: PodSpec): FieldError[] {
  const lists = (['containers', 'initContainers'] as const).filter(
    (list) => (spec[list] ?? []).length !== (old[list] ?? []).length,
  );
  if (lists.length > 0)
    return lists.map((list) =>
      forbiddenValue(`spec.${list}`, 'pod updates may not add or remove containers'),
    );
  return [
    ...checkGuests(spec.ephemeralContainers, old.ephemeralContainers),
    ...checkDeadline(spec.activeDeadlineSeconds, old.activeDeadlineSeconds),
    ...checkOldTolerations(spec.tolerations, old.tolerations),
    ...(deepEqual(withoutChangeable(spec, old), old)
      ? []
      : [forbiddenValue('spec', `pod updates may not change fields other than ${changeable}`)]),
  ];
}

/** The new spec with the old values where a change is allowed. */
function withoutChangeable(spec: PodSpec, old: PodSpec): PodSpec {
  const { activeDeadlineSeconds, tolerations, schedulingGates } = old;
  const restore = (list: 'containers' | 'initContainers') =>
    spec[list]?.map((each, i) => ({ ...each, image: old[list]![i]!.image }));
  return {
    ...spec,
    activeDeadlineSeconds,
    tolerations,
    schedulingGates,
    containers: restore('containers') ?? [],
    initContainers: restore('initContainers'),
    // The scheduler's choice arrives as an update that names the node.
    ephemeralContainers: old.ephemeralContainers,
    nodeName: old.nodeName ? spec.nodeName : undefined,
  };
}

function checkGuests(now: PodSpec['ephemeralContainers'] = [], old: typeof now = []) {
  if (old.every((each) => now.some((other) => deepEqual(each, other)))) return [];
  const why = 'existing ephemeral containers may not be changed or removed';
  return [forbiddenValue('spec.ephemeralContainers', why)];
}

function checkDeadline(deadline: number | undefined, old: number | undefined): FieldError[] {
  if (old === undefined || (deadline !== undefined && deadline <= old)) return [];
  const why =
    deadline === undefined
      ? 'must not update from a positive integer to nil value'
      : 'must be less than or equal to previous value';
  return [invalidValue('spec.activeDeadlineSeconds', deadline ?? null, why)];
}

function checkOldTolerations(now: readonly Toleration[] = [], old: readonly Toleration[] = []) {
  const isKept = ({ tolerationSeconds: _, ...before }: Toleration) =>
    now.some(({ tolerationSeconds: _, ...each }) => deepEqual(each, before));
  if (old.every(isKept)) return [];
  const why = 'existing toleration can not be modified except its tolerationSeconds';
  return [forbiddenValue('spec.tolerations', why)];
}
