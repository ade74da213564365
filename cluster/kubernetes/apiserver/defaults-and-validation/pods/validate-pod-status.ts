// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodStatusUpdate.
import type { ContainerStatus, FieldError, Pod, PodCondition, PodStatus } from 'course/kit';
import { immutableFieldMessage } from '#apimachinery';
import { dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import { familyOf, ipAddress } from '../network/ip-addresses.ts';
import { each, fields, forbiddenIf, givenText, invalidIf, text } from './rules.ts';

/** What is wrong with a status that a client writes over `old`. */
export function checkPodStatus({ spec, status }: Pod, old: PodStatus = {}): FieldError[] {
  const ended = (
    field: string,
    now: readonly ContainerStatus[] = [],
    before: typeof now = [],
    sidecars: readonly string[] = [],
  ) =>
    checkEnded(
      field,
      now,
      before.filter(({ name }) => !sidecars.includes(name)),
      spec?.restartPolicy,
    );
  const sidecars = spec?.initContainers
    ?.filter(({ restartPolicy }) => restartPolicy)
    .map(({ name }) => name);
  return fields<PodStatus>({
    conditions: each<PodCondition>((field, { type }) =>
      givenText(qualifiedName)(`${field}.Type`, type),
    ),
    nominatedNodeName: text(dnsSubdomain),
    qosClass: (field, now) => invalidIf(now !== old.qosClass, field, now, immutableFieldMessage),
    containerStatuses: (field, now) => ended(field, now, old.containerStatuses),
    initContainerStatuses: (field, now) => ended(field, now, old.initContainerStatuses, sidecars),
    ephemeralContainerStatuses: (field, now = []) =>
      checkEnded(field, now, old.ephemeralContainerStatuses ?? [], 'Never'),
    podIPs: checkAddresses,
    hostIPs: (field, list, { hostIP = '' }) => [
      ...invalidIf(
        list?.[0] && list[0].ip !== hostIP,
        `${field}[0].ip`,
        list?.[0]?.ip ?? '',
        'must be equal to `hostIP`',
      ),
      ...checkAddresses(field, list),
    ],
  })('status', status);
}

/** A container that is not started again stays ended. */
function checkEnded(
  field: string,
  now: readonly ContainerStatus[],
  old: typeof now,
  policy = 'Always',
): FieldError[] {
  const isFinal = ({ state }: ContainerStatus) =>
    state?.terminated &&
    (policy === 'Never' || (policy === 'OnFailure' && !state.terminated.exitCode));
  return old.flatMap((before, i) => {
    const isBack =
      isFinal(before) && now.some(({ name, state }) => name === before.name && !state?.terminated);
    return forbiddenIf(
      isBack,
      `${field}[${i}].state`,
      'may not be transitioned to non-terminated state',
    );
  });
}

function checkAddresses(field: string, list: readonly { ip?: string }[] = []): FieldError[] {
  const addresses = list.map(({ ip }) => ip);
  const families = new Set(addresses.map((ip = '') => familyOf(ip)));
  const shown = addresses.map((IP) => ({ IP }));
  return [
    ...each(givenText(ipAddress))(field, addresses),
    ...invalidIf(
      families.size < list.length,
      field,
      shown,
      'may specify no more than one IP for each IP family',
    ),
  ];
}
