import type {
  FieldError,
  LoadBalancerIngress,
  Service,
  ServicePort,
  ServiceSpec,
  StringMap,
} from 'course/kit';
import {
  duplicateValue,
  forbiddenValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import { enums } from '../../../objects/openapi/enums.ts';
import { validateLabels } from '../fields/metadata.ts';
import { protocols, validatePortNumber, validatePortNumberOrName } from '../fields/ports.ts';
import { dnsLabel, dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import {
  errorIf,
  validateEach,
  validateOptionalString,
  validateRequiredString,
} from '../fields/validators.ts';
import { isExternal, needsHealthCheck, needsNodePorts } from './default-service.ts';
import { checkEntrance } from './ingresses.ts';
import { cidr, endpointAddress } from './ip-addresses.ts';

/** Says how traffic is kept in its zone. */
export const modeAnnotation = 'service.kubernetes.io/topology-mode';

/** Its former name. */
export const hintsAnnotation = 'service.kubernetes.io/topology-aware-hints';

const types = enums['v1.ServiceType'];
const rangesAnnotation = 'service.beta.kubernetes.io/load-balancer-source-ranges';
const longestAffinity = 86_400;

/** What is wrong with a Service, whatever others there are. Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateService. */
export function checkService({ metadata, spec = {}, status }: Service): FieldError[] {
  const { type, ports = [], clusterIP } = spec;
  const isHeadless = clusterIP === 'None';
  const isOther = type === 'ExternalName';
  const noHead = `may not be set to 'None' for ${type} services`;
  return [
    ...checkTopologyMode(metadata?.annotations),
    ...errorIf(ports.length === 0 && !isHeadless && !isOther, requiredValue('spec.ports')),
    ...errorIf(
      isHeadless && needsNodePorts(spec),
      invalidValue('spec.clusterIPs[0]', 'None', noHead),
    ),
    ...(isOther ? checkExternalName(spec) : []),
    ...validateEach('spec.ports', ports, (field, port, i) =>
      checkPort(field, port, ports.slice(0, i), ports.length > 1),
    ),
    ...validateLabels('spec.selector', spec.selector),
    ...validateEnum('spec.sessionAffinity', spec.sessionAffinity, ['ClientIP', 'None']),
    ...checkAffinity(spec),
    ...validateEach('spec.externalIPs', spec.externalIPs, (field, address) =>
      validateString(field, address, endpointAddress),
    ),
    ...validateEnum('spec.type', type, types),
    ...checkNodePorts(spec),
    ...checkRepeatedPorts(ports),
    ...checkBalancer(spec, metadata?.annotations?.[rangesAnnotation]),
    ...checkPolicies(spec),
    ...checkEntrances(type, status?.loadBalancer?.ingress),
  ];
}

/** What must not change while a Service needs it. */
export function checkServiceUpdate(
  { spec = {} }: Service,
  { spec: old = {} }: Service,
): FieldError[] {
  const { clusterIP, clusterIPs, healthCheckNodePort, loadBalancerClass } = spec;
  const once = 'may not change once set';
  return [
    ...errorIf(
      spec.type !== 'ExternalName' && old.clusterIP && old.clusterIP !== clusterIP,
      invalidValue('spec.clusterIPs[0]', clusterIPs, once),
    ),
    ...errorIf(
      [spec, old].every(({ type }) => type === 'LoadBalancer') &&
        loadBalancerClass !== old.loadBalancerClass,
      invalidValue('spec.loadBalancerClass', loadBalancerClass ?? null, once),
    ),
    ...errorIf(
      needsHealthCheck(spec) &&
        healthCheckNodePort !== (old.healthCheckNodePort ?? healthCheckNodePort),
      forbiddenValue('spec.healthCheckNodePort', 'field is immutable'),
    ),
  ];
}

function checkTopologyMode({ [hintsAnnotation]: hints, [modeAnnotation]: mode }: StringMap = {}) {
  const why = `must match annotations[${hintsAnnotation}] when both are specified`;
  return errorIf(
    (hints ?? mode) !== (mode ?? hints),
    invalidValue(`metadata.annotations[${modeAnnotation}]`, mode, why),
  );
}

function checkExternalName(spec: ServiceSpec): FieldError[] {
  return [
    ...(['clusterIPs', 'ipFamilies', 'ipFamilyPolicy'] as const)
      .filter((name) => spec[name]?.length)
      .map((name) => forbiddenValue(`spec.${name}`, 'may not be set for ExternalName services')),
    ...validateRequiredString(
      'spec.externalName',
      spec.externalName?.replace(/\.$/, ''),
      dnsSubdomain,
    ),
  ];
}

function checkPort(
  field: string,
  port: ServicePort,
  before: readonly ServicePort[],
  isOneOfMany: boolean,
): FieldError[] {
  const { name, protocol } = port;
  return [
    ...(name ? validateString(`${field}.name`, name, dnsLabel) : []),
    ...(!name && isOneOfMany ? [requiredValue(`${field}.name`)] : []),
    ...(name && before.some((each) => each.name === name)
      ? [duplicateValue(`${field}.name`, name)]
      : []),
    ...validatePortNumber(`${field}.port`, port.port),
    ...validateEnum(`${field}.protocol`, protocol, protocols),
    ...validatePortNumberOrName(`${field}.targetPort`, port.targetPort),
    ...validateOptionalString(`${field}.appProtocol`, port.appProtocol, qualifiedName),
  ];
}

function checkAffinity({ sessionAffinityConfig }: ServiceSpec): FieldError[] {
  const { timeoutSeconds: seconds = 1 } = sessionAffinityConfig?.clientIP ?? {};
  if (seconds > 0 && seconds <= longestAffinity) return [];
  const why = `must be greater than 0 and less than ${longestAffinity}`;
  return [invalidValue('spec.sessionAffinityConfig.clientIP.timeoutSeconds', seconds, why)];
}

function checkNodePorts({ type, ports = [] }: ServiceSpec): FieldError[] {
  return ports.flatMap(({ nodePort, protocol }, i) => {
    const field = `spec.ports[${i}].nodePort`;
    if (!nodePort) return [];
    if (type === 'ClusterIP')
      return [forbiddenValue(field, "may not be used when `type` is 'ClusterIP'")];
    const isRepeated = ports
      .slice(0, i)
      .some((each) => each.nodePort === nodePort && each.protocol === protocol);
    return isRepeated ? [duplicateValue(field, nodePort)] : [];
  });
}

function checkRepeatedPorts(ports: readonly ServicePort[]): FieldError[] {
  return validateEach('spec.ports', ports, (field, { port = 0, protocol }, i) =>
    errorIf(
      ports.slice(0, i).some((each) => each.port === port && each.protocol === protocol),
      duplicateValue(field, {
        Name: '',
        Protocol: protocol,
        AppProtocol: null,
        Port: port,
        TargetPort: 0,
        NodePort: 0,
      }),
    ),
  );
}

function checkBalancer(spec: ServiceSpec, annotated: string | undefined): FieldError[] {
  const { loadBalancerSourceRanges: ranges = [], loadBalancerClass } = spec;
  const ofRanges = 'spec.LoadBalancerSourceRanges';
  const ofAnnotation = `metadata.annotations[${rangesAnnotation}]`;
  const only = (isSet: boolean, field: string) =>
    errorIf(
      isSet && spec.type !== 'LoadBalancer',
      forbiddenValue(field, "may only be used when `type` is 'LoadBalancer'"),
    );
  const listed = ranges.length === 0 && annotated?.trim() ? annotated.split(',') : [];
  return [
    ...only(ranges.length > 0, ofRanges),
    ...validateEach(ofRanges, ranges, (field, range) => validateString(field, range.trim(), cidr)),
    ...only(ranges.length === 0 && annotated !== undefined, ofAnnotation),
    ...listed.flatMap((range) => validateString(ofAnnotation, range.trim(), cidr)),
    ...only(spec.allocateLoadBalancerNodePorts !== undefined, 'spec.allocateLoadBalancerNodePorts'),
    ...only(loadBalancerClass !== undefined, 'spec.loadBalancerClass'),
    ...validateOptionalString('spec.loadBalancerClass', loadBalancerClass, qualifiedName),
  ];
}

function checkPolicies(spec: ServiceSpec): FieldError[] {
  const { externalTrafficPolicy: external, healthCheckNodePort: port } = spec;
  const { trafficDistribution } = spec as { trafficDistribution?: string };
  const policies = ['Cluster', 'Local'];
  const notOpen = 'may only be set for externally-accessible services';
  const noCheck =
    "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
  return [
    ...(external && !isExternal(spec)
      ? [invalidValue('spec.externalTrafficPolicy', external, notOpen)]
      : validateEnum('spec.externalTrafficPolicy', external, policies)),
    ...errorIf(
      port && !needsHealthCheck(spec),
      invalidValue('spec.healthCheckNodePort', port, noCheck),
    ),
    ...validateEnum('spec.internalTrafficPolicy', spec.internalTrafficPolicy, policies),
    ...validateEnum('spec.trafficDistribution', trafficDistribution, ['PreferClose']),
  ];
}

function checkEntrances(
  type: string | undefined,
  entrances: readonly (LoadBalancerIngress & { ipMode?: string })[] = [],
): FieldError[] {
  const field = 'status.loadBalancer.ingress';
  if (entrances.length > 0 && type !== 'LoadBalancer')
    return [forbiddenValue(field, "may only be used when `spec.type` is 'LoadBalancer'")];
  return validateEach(field, entrances, (at, entrance) => [
    ...checkEntrance(at, entrance),
    ...errorIf(
      entrance.ipMode && !entrance.ip,
      forbiddenValue(`${at}.ipMode`, 'may not be specified when `ip` is not set'),
    ),
    ...validateEnum(`${at}.ipMode`, entrance.ip && entrance.ipMode, ['Proxy', 'VIP']),
  ]);
}
