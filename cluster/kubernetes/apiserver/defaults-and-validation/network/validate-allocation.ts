import type { FieldError, Service, ServiceSpec } from 'course/kit';
import { invalidValue, validateEnum, validateString } from '#apimachinery';
import { enums } from '../../../objects/openapi/enums.ts';
import { duplicateIf, errorIf, invalidIf, validateEach } from '../fields/validators.ts';
import type { AddressRange } from './address-range.ts';
import { isHeadlessWithoutSelector, listNodePorts, nodePortRange } from './allocate.ts';
import { needsHealthCheck, needsNodePorts } from './default-service.ts';
import { familyOf, ipAddress } from './ip-addresses.ts';

/**
 * Validates the ClusterIP and node ports that a Service requests. Like upstream, reports only the
 * first step that fails.
 * Upstream: kubernetes pkg/registry/core/service/storage/alloc.go.
 */
export function validateAllocation(
  { spec = {} }: Service,
  old: Service | undefined,
  others: readonly Service[],
  range: AddressRange,
): FieldError[] {
  if (spec.type === 'ExternalName') return [];
  const steps = [
    () => [...validateIpFamilies(spec), ...validateClusterIps(spec)],
    () => validateSingleStack(spec),
    () => (isHeadlessWithoutSelector(spec) ? [] : validateIpv4Only(spec)),
    () => (old?.spec?.clusterIP ? [] : validateClusterIpAvailable(spec, others, range)),
    () => (needsNodePorts(spec) ? validateNodePortsAvailable(spec, others).slice(0, 1) : []),
  ];
  return steps.map((step) => step()).find((errors) => errors.length > 0) ?? [];
}

function validateIpFamilies({ ipFamilies = [], ipFamilyPolicy }: ServiceSpec): FieldError[] {
  const policies = enums['v1.IPFamilyPolicy'];
  return [
    ...validateEach('spec.ipFamilies', ipFamilies, (path, family, i) => [
      ...validateEnum(path, family, ['IPv4', 'IPv6']),
      ...duplicateIf(ipFamilies.indexOf(family) < i, path, family),
    ]),
    ...validateEnum('spec.ipFamilyPolicy', ipFamilyPolicy, policies),
  ];
}

function validateClusterIps({ clusterIP, clusterIPs = [] }: ServiceSpec): FieldError[] {
  const invalid = (message: string) => invalidValue('spec.clusterIPs', clusterIPs, message);
  const [first, second] = clusterIPs.map(familyOf);
  return [
    ...errorIf(
      clusterIP && clusterIPs[0] !== clusterIP,
      invalid('first value must match `clusterIP`'),
    ),
    ...errorIf(!clusterIP, invalid('must be empty when `clusterIP` is not specified')),
    ...validateEach('spec.clusterIPs', clusterIPs, (path, address, i) =>
      i === 0 && address === 'None'
        ? errorIf(clusterIPs[1], invalid("'None' must be the first and only value"))
        : validateString(path, address, ipAddress),
    ),
    ...errorIf(clusterIPs.length > 2, invalid('may only hold up to 2 values')),
    ...errorIf(
      first && first === second,
      invalid('may specify no more than one IP for each IP family'),
    ),
  ];
}

function validateSingleStack({
  ipFamilyPolicy,
  clusterIPs,
  ipFamilies,
}: ServiceSpec): FieldError[] {
  if (ipFamilyPolicy !== 'SingleStack') return [];
  const invalid = (noun: string) => {
    const message = `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${noun} are specified`;
    return invalidValue('spec.ipFamilyPolicy', ipFamilyPolicy, message);
  };
  return [
    ...errorIf(clusterIPs?.[1], invalid('cluster IPs')),
    ...errorIf(ipFamilies?.[1], invalid('IP families')),
  ];
}

/** Rejects IPv6 and dual-stack Services, because this cluster only has IPv4. */
function validateIpv4Only({ ipFamilyPolicy, clusterIPs, ipFamilies }: ServiceSpec): FieldError[] {
  const notConfigured = 'not configured on this cluster';
  const noDualStack = 'this cluster is not configured for dual-stack services';
  return [
    ...validateEach('spec.clusterIPs', clusterIPs, (path, address) =>
      invalidIf(familyOf(address) === 'IPv6', path, clusterIPs, `IPv6 is ${notConfigured}`),
    ),
    ...invalidIf(
      ipFamilyPolicy === 'RequireDualStack',
      'spec.ipFamilyPolicy',
      ipFamilyPolicy,
      noDualStack,
    ),
    ...validateEach('spec.ipFamilies', ipFamilies, (path, family) =>
      invalidIf(family === 'IPv6', path, family, notConfigured),
    ),
  ];
}

function validateClusterIpAvailable(
  { clusterIP = 'None' }: ServiceSpec,
  others: readonly Service[],
  range: AddressRange,
): FieldError[] {
  if (clusterIP === 'None') return [];
  const invalid = (message: string) => [
    invalidValue('spec.clusterIPs', [clusterIP], `failed to allocate IP ${clusterIP}: ${message}`),
  ];
  if (!range.includes(clusterIP))
    return invalid(
      `the provided IP (${clusterIP}) is not in the valid range. The range of valid IPs is ${range.text}`,
    );
  const isTaken = others.some((other) => other.spec?.clusterIP === clusterIP);
  return isTaken ? invalid('provided IP is already allocated') : [];
}

function validateNodePortsAvailable(spec: ServiceSpec, others: readonly Service[]): FieldError[] {
  const { ports = [], healthCheckNodePort } = spec;
  const validatePort = (
    path: string,
    number: number | undefined,
    ownPorts: ServiceSpec['ports'],
  ) => {
    const { first, last } = nodePortRange;
    if (!number) return [];
    if (number < first || number > last) {
      const message = `provided port is not in the valid range. The range of valid ports is ${first}-${last}`;
      return [invalidValue(path, number, message)];
    }
    const isTaken = listNodePorts([...others, { spec: { ports: ownPorts } }]).has(number);
    return invalidIf(isTaken, path, number, 'provided port is already allocated');
  };
  return [
    ...validateEach('spec.ports', ports, (path, { port, nodePort, protocol }, i) => {
      const conflicting = ports
        .slice(0, i)
        .filter((each) => each.port !== port && each.protocol === protocol);
      return validatePort(`${path}.nodePort`, nodePort, conflicting);
    }),
    ...(needsHealthCheck(spec)
      ? validatePort('spec.healthCheckNodePort', healthCheckNodePort, ports)
      : []),
  ];
}
