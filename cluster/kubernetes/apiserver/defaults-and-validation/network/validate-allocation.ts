import type { FieldError, Service, ServiceSpec } from 'course/kit';
import { duplicateValue, invalidValue, validateEnum, validateString } from '#apimachinery';
import { enums } from '../../../objects/openapi/enums.ts';
import { errorIf, validateEach } from '../fields/validators.ts';
import type { AddressRange } from './address-range.ts';
import { isBare, listNodePorts, nodePorts } from './allocate.ts';
import { needsHealthCheck, needsNodePorts } from './default-service.ts';
import { familyOf, ipAddress } from './ip-addresses.ts';

/**
 * What is wrong with an address or a port that a Service asks for. As upstream, it ends with the first step that fails.
 * Upstream: kubernetes pkg/registry/core/service/storage/alloc.go.
 */
export function checkAllocation(
  { spec = {} }: Service,
  old: Service | undefined,
  others: readonly Service[],
  range: AddressRange,
): FieldError[] {
  if (spec.type === 'ExternalName') return [];
  const steps = [
    () => [...checkFamilies(spec), ...checkAddresses(spec)],
    () => checkSingleStack(spec),
    () => (isBare(spec) ? [] : checkConfigured(spec)),
    () => (old?.spec?.clusterIP ? [] : checkFreeAddress(spec, others, range)),
    () => (needsNodePorts(spec) ? checkFreePorts(spec, others).slice(0, 1) : []),
  ];
  return steps.map((step) => step()).find((errors) => errors.length > 0) ?? [];
}

function checkFamilies({ ipFamilies = [], ipFamilyPolicy }: ServiceSpec): FieldError[] {
  const policies = enums['v1.IPFamilyPolicy'];
  return [
    ...validateEach('spec.ipFamilies', ipFamilies, (field, family, i) => [
      ...validateEnum(field, family, ['IPv4', 'IPv6']),
      ...errorIf(ipFamilies.indexOf(family) < i, duplicateValue(field, family)),
    ]),
    ...validateEnum('spec.ipFamilyPolicy', ipFamilyPolicy, policies),
  ];
}

function checkAddresses({ clusterIP, clusterIPs = [] }: ServiceSpec): FieldError[] {
  const refuse = (why: string) => invalidValue('spec.clusterIPs', clusterIPs, why);
  const [first, second] = clusterIPs.map(familyOf);
  return [
    ...errorIf(
      clusterIP && clusterIPs[0] !== clusterIP,
      refuse('first value must match `clusterIP`'),
    ),
    ...errorIf(!clusterIP, refuse('must be empty when `clusterIP` is not specified')),
    ...validateEach('spec.clusterIPs', clusterIPs, (field, address, i) =>
      i === 0 && address === 'None'
        ? errorIf(clusterIPs[1], refuse("'None' must be the first and only value"))
        : validateString(field, address, ipAddress),
    ),
    ...errorIf(clusterIPs.length > 2, refuse('may only hold up to 2 values')),
    ...errorIf(
      first && first === second,
      refuse('may specify no more than one IP for each IP family'),
    ),
  ];
}

function checkSingleStack({ ipFamilyPolicy, clusterIPs, ipFamilies }: ServiceSpec): FieldError[] {
  if (ipFamilyPolicy !== 'SingleStack') return [];
  const refuse = (what: string) => {
    const why = `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${what} are specified`;
    return invalidValue('spec.ipFamilyPolicy', ipFamilyPolicy, why);
  };
  return [
    ...errorIf(clusterIPs?.[1], refuse('cluster IPs')),
    ...errorIf(ipFamilies?.[1], refuse('IP families')),
  ];
}

/** This cluster has only IPv4. */
function checkConfigured({ ipFamilyPolicy, clusterIPs, ipFamilies }: ServiceSpec): FieldError[] {
  const absent = 'not configured on this cluster';
  const noDualStack = 'this cluster is not configured for dual-stack services';
  return [
    ...validateEach('spec.clusterIPs', clusterIPs, (field, address) =>
      errorIf(familyOf(address) === 'IPv6', invalidValue(field, clusterIPs, `IPv6 is ${absent}`)),
    ),
    ...errorIf(
      ipFamilyPolicy === 'RequireDualStack',
      invalidValue('spec.ipFamilyPolicy', ipFamilyPolicy, noDualStack),
    ),
    ...validateEach('spec.ipFamilies', ipFamilies, (field, family) =>
      errorIf(family === 'IPv6', invalidValue(field, family, absent)),
    ),
  ];
}

function checkFreeAddress(
  { clusterIP = 'None' }: ServiceSpec,
  others: readonly Service[],
  range: AddressRange,
): FieldError[] {
  if (clusterIP === 'None') return [];
  const refuse = (why: string) => [
    invalidValue('spec.clusterIPs', [clusterIP], `failed to allocate IP ${clusterIP}: ${why}`),
  ];
  if (!range.includes(clusterIP))
    return refuse(
      `the provided IP (${clusterIP}) is not in the valid range. The range of valid IPs is ${range.text}`,
    );
  const isTaken = others.some((other) => other.spec?.clusterIP === clusterIP);
  return isTaken ? refuse('provided IP is already allocated') : [];
}

function checkFreePorts(spec: ServiceSpec, others: readonly Service[]): FieldError[] {
  const { ports = [], healthCheckNodePort } = spec;
  const check = (field: string, number: number | undefined, own: ServiceSpec['ports']) => {
    const { first, last } = nodePorts;
    if (!number) return [];
    if (number < first || number > last) {
      const why = `provided port is not in the valid range. The range of valid ports is ${first}-${last}`;
      return [invalidValue(field, number, why)];
    }
    const isTaken = listNodePorts([...others, { spec: { ports: own } }]).has(number);
    return errorIf(isTaken, invalidValue(field, number, 'provided port is already allocated'));
  };
  return [
    ...validateEach('spec.ports', ports, (field, { port, nodePort, protocol }, i) => {
      const rivals = ports
        .slice(0, i)
        .filter((each) => each.port !== port && each.protocol === protocol);
      return check(`${field}.nodePort`, nodePort, rivals);
    }),
    ...(needsHealthCheck(spec)
      ? check('spec.healthCheckNodePort', healthCheckNodePort, ports)
      : []),
  ];
}
