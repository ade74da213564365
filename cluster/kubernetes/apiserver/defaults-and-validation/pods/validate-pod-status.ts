// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodStatusUpdate.

import type { ContainerStatus, FieldError, Pod, PodCondition, PodStatus } from 'course/kit';
import { immutableFieldMessage } from '#apimachinery';
import { between, each, fields, optionalString, validString } from '../fields/rules.ts';
import { dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import { forbiddenIf, invalidIf, validateEach } from '../fields/validators.ts';
import { familyOf, ipAddress } from '../network/ip-addresses.ts';
import { validateClaimStatuses } from './validate-resource-claims.ts';
import { userOrGroupId } from './validate-security.ts';

interface LinuxUser {
  readonly uid: number;
  readonly gid: number;
  readonly supplementalGroups?: readonly number[];
}

const validateGeneration = between(0, Infinity, 'must be a non-negative integer');
const validateLinuxUser = fields<LinuxUser>({
  uid: userOrGroupId,
  gid: userOrGroupId,
  supplementalGroups: each(userOrGroupId),
});
const validateUsers = each<ContainerStatus & { user?: { linux?: LinuxUser } }>((path, { user }) =>
  validateLinuxUser(`${path}.user.linux`, user?.linux),
);

/** Validates a Pod's new status against the stored one. */
export function validatePodStatusUpdate({ spec, status }: Pod, old: PodStatus = {}): FieldError[] {
  const validateStates = (
    path: string,
    current: readonly ContainerStatus[] = [],
    previous: typeof current = [],
    sidecars: readonly string[] = [],
  ) => [
    ...validateStateTransitions(
      path,
      current,
      previous.filter(({ name }) => !sidecars.includes(name)),
      spec?.restartPolicy,
    ),
    ...validateUsers(path, current),
  ];
  const sidecars = spec?.initContainers
    ?.filter(({ restartPolicy }) => restartPolicy)
    .map(({ name }) => name);
  return fields<PodStatus>({
    conditions: each<PodCondition>((path, { type, observedGeneration }) => [
      ...validString(qualifiedName)(`${path}.Type`, type),
      ...validateGeneration(`${path}.observedGeneration`, observedGeneration),
    ]),
    nominatedNodeName: optionalString(dnsSubdomain),
    observedGeneration: validateGeneration,
    qosClass: (path, current) =>
      invalidIf(current !== old.qosClass, path, current, immutableFieldMessage),
    containerStatuses: (path, current) => validateStates(path, current, old.containerStatuses),
    initContainerStatuses: (path, current) =>
      validateStates(path, current, old.initContainerStatuses, sidecars),
    ephemeralContainerStatuses: (path, current = []) =>
      validateStateTransitions(path, current, old.ephemeralContainerStatuses ?? [], 'Never'),
    resourceClaimStatuses: (path, statuses) => validateClaimStatuses(path, statuses, spec),
    podIPs: validateIps,
    hostIPs: (path, list, { hostIP = '' }) => [
      ...invalidIf(
        list?.[0] && list[0].ip !== hostIP,
        `${path}[0].ip`,
        list?.[0]?.ip ?? '',
        'must be equal to `hostIP`',
      ),
      ...validateIps(path, list),
    ],
  })('status', status);
}

/** Requires a terminated container to stay terminated if it won't be restarted. */
function validateStateTransitions(
  path: string,
  current: readonly ContainerStatus[],
  old: typeof current,
  policy = 'Always',
): FieldError[] {
  const isFinal = ({ state }: ContainerStatus) =>
    state?.terminated &&
    (policy === 'Never' || (policy === 'OnFailure' && !state.terminated.exitCode));
  return old.flatMap((previous, i) => {
    const isRevived =
      isFinal(previous) &&
      current.some(({ name, state }) => name === previous.name && !state?.terminated);
    return forbiddenIf(
      isRevived,
      `${path}[${i}].state`,
      'may not be transitioned to non-terminated state',
    );
  });
}

function validateIps(path: string, list: readonly { ip?: string }[] = []): FieldError[] {
  const addresses = list.map(({ ip }) => ip);
  const families = new Set(addresses.map((ip = '') => familyOf(ip)));
  const goIps = addresses.map((IP) => ({ IP }));
  return [
    ...validateEach(path, addresses, validString(ipAddress)),
    ...invalidIf(
      families.size < list.length,
      path,
      goIps,
      'may specify no more than one IP for each IP family',
    ),
  ];
}
