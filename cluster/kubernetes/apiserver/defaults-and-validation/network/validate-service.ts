import type {
  FieldError,
  LoadBalancerIngress,
  Service,
  ServicePort,
  ServiceSpec,
  StringMap,
} from 'course/kit';
import { forbiddenValue, invalidValue, validateEnum, validateString } from '#apimachinery';
import { enums } from '../../../objects/openapi/enums.ts';
import { validateLabels } from '../fields/metadata.ts';
import { protocols, validatePortNumber, validatePortNumberOrName } from '../fields/ports.ts';
import { dnsLabel, dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import {
  duplicateIf,
  forbiddenIf,
  invalidIf,
  requiredIf,
  validateEach,
  validateOptionalString,
  validateRequiredString,
} from '../fields/validators.ts';
import { isExternallyAccessible, needsHealthCheck, needsNodePorts } from './default-service.ts';
import { validateLoadBalancerIngress } from './ingresses.ts';
import { cidr, endpointAddress } from './ip-addresses.ts';

/** The annotation that enables topology-aware routing, which keeps traffic in its zone. */
export const topologyModeAnnotation = 'service.kubernetes.io/topology-mode';

/** The deprecated name of that annotation. */
export const topologyHintsAnnotation = 'service.kubernetes.io/topology-aware-hints';

const serviceTypes = enums['v1.ServiceType'];
const sourceRangesAnnotation = 'service.beta.kubernetes.io/load-balancer-source-ranges';
const maxAffinitySeconds = 86_400;

/**
 * Validates a Service on its own, without regard to other Services.
 * Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateService.
 */
export function validateService({ metadata, spec = {}, status }: Service): FieldError[] {
  const { type, ports = [], clusterIP } = spec;
  const isHeadless = clusterIP === 'None';
  const isExternalName = type === 'ExternalName';
  const headlessMessage = `may not be set to 'None' for ${type} services`;
  return [
    ...validateTopologyMode(metadata?.annotations),
    ...requiredIf(ports.length === 0 && !isHeadless && !isExternalName, 'spec.ports'),
    ...invalidIf(isHeadless && needsNodePorts(spec), 'spec.clusterIPs[0]', 'None', headlessMessage),
    ...(isExternalName ? validateExternalName(spec) : []),
    ...validateEach('spec.ports', ports, (path, port, i) =>
      validateServicePort(path, port, ports.slice(0, i), ports.length > 1),
    ),
    ...validateLabels('spec.selector', spec.selector),
    ...validateEnum('spec.sessionAffinity', spec.sessionAffinity, ['ClientIP', 'None']),
    ...validateSessionAffinity(spec),
    ...validateEach('spec.externalIPs', spec.externalIPs, (path, address) =>
      validateString(path, address, endpointAddress),
    ),
    ...validateEnum('spec.type', type, serviceTypes),
    ...validateNodePorts(spec),
    ...validateUniquePorts(ports),
    ...validateLoadBalancerFields(spec, metadata?.annotations?.[sourceRangesAnnotation]),
    ...validateTrafficPolicies(spec),
    ...validateLoadBalancerStatus(type, status?.loadBalancer?.ingress),
  ];
}

/** Rejects changes to fields that are immutable while the Service uses them. */
export function validateServiceUpdate(
  { spec = {} }: Service,
  { spec: old = {} }: Service,
): FieldError[] {
  const { clusterIP, clusterIPs, healthCheckNodePort, loadBalancerClass } = spec;
  const immutableMessage = 'may not change once set';
  return [
    ...invalidIf(
      spec.type !== 'ExternalName' && old.clusterIP && old.clusterIP !== clusterIP,
      'spec.clusterIPs[0]',
      clusterIPs,
      immutableMessage,
    ),
    ...invalidIf(
      [spec, old].every(({ type }) => type === 'LoadBalancer') &&
        loadBalancerClass !== old.loadBalancerClass,
      'spec.loadBalancerClass',
      loadBalancerClass ?? null,
      immutableMessage,
    ),
    ...forbiddenIf(
      needsHealthCheck(spec) &&
        healthCheckNodePort !== (old.healthCheckNodePort ?? healthCheckNodePort),
      'spec.healthCheckNodePort',
      'field is immutable',
    ),
  ];
}

/** Requires the current and deprecated annotations to agree if both are set. */
function validateTopologyMode({
  [topologyHintsAnnotation]: hints,
  [topologyModeAnnotation]: mode,
}: StringMap = {}) {
  const message = `must match annotations[${topologyHintsAnnotation}] when both are specified`;
  return invalidIf(
    (hints ?? mode) !== (mode ?? hints),
    `metadata.annotations[${topologyModeAnnotation}]`,
    mode,
    message,
  );
}

function validateExternalName(spec: ServiceSpec): FieldError[] {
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

function validateServicePort(
  path: string,
  port: ServicePort,
  earlierPorts: readonly ServicePort[],
  requiresName: boolean,
): FieldError[] {
  const { name, protocol } = port;
  return [
    ...(name ? validateString(`${path}.name`, name, dnsLabel) : []),
    ...requiredIf(!name && requiresName, `${path}.name`),
    ...duplicateIf(name && earlierPorts.some((each) => each.name === name), `${path}.name`, name),
    ...validatePortNumber(`${path}.port`, port.port),
    ...validateEnum(`${path}.protocol`, protocol, protocols),
    ...validatePortNumberOrName(`${path}.targetPort`, port.targetPort),
    ...validateOptionalString(`${path}.appProtocol`, port.appProtocol, qualifiedName),
  ];
}

function validateSessionAffinity({ sessionAffinityConfig }: ServiceSpec): FieldError[] {
  const { timeoutSeconds: seconds = 1 } = sessionAffinityConfig?.clientIP ?? {};
  if (seconds > 0 && seconds <= maxAffinitySeconds) return [];
  const message = `must be greater than 0 and less than ${maxAffinitySeconds}`;
  return [invalidValue('spec.sessionAffinityConfig.clientIP.timeoutSeconds', seconds, message)];
}

function validateNodePorts({ type, ports = [] }: ServiceSpec): FieldError[] {
  return ports.flatMap(({ nodePort, protocol }, i) => {
    const path = `spec.ports[${i}].nodePort`;
    if (!nodePort) return [];
    if (type === 'ClusterIP')
      return [forbiddenValue(path, "may not be used when `type` is 'ClusterIP'")];
    const isDuplicate = ports
      .slice(0, i)
      .some((each) => each.nodePort === nodePort && each.protocol === protocol);
    return duplicateIf(isDuplicate, path, nodePort);
  });
}

/**
 * Rejects a repeated port and protocol. The error quotes the Go struct that the real apiserver
 * prints.
 */
function validateUniquePorts(ports: readonly ServicePort[]): FieldError[] {
  return validateEach('spec.ports', ports, (path, { port = 0, protocol }, i) =>
    duplicateIf(
      ports.slice(0, i).some((each) => each.port === port && each.protocol === protocol),
      path,
      {
        Name: '',
        Protocol: protocol,
        AppProtocol: null,
        Port: port,
        TargetPort: 0,
        NodePort: 0,
      },
    ),
  );
}

function validateLoadBalancerFields(
  spec: ServiceSpec,
  annotation: string | undefined,
): FieldError[] {
  const { loadBalancerSourceRanges: ranges = [], loadBalancerClass } = spec;
  const rangesPath = 'spec.LoadBalancerSourceRanges';
  const annotationPath = `metadata.annotations[${sourceRangesAnnotation}]`;
  const requireLoadBalancer = (isSet: boolean, path: string) =>
    forbiddenIf(
      isSet && spec.type !== 'LoadBalancer',
      path,
      "may only be used when `type` is 'LoadBalancer'",
    );
  const annotatedRanges = ranges.length === 0 && annotation?.trim() ? annotation.split(',') : [];
  return [
    ...requireLoadBalancer(ranges.length > 0, rangesPath),
    ...validateEach(rangesPath, ranges, (path, range) => validateString(path, range.trim(), cidr)),
    ...requireLoadBalancer(ranges.length === 0 && annotation !== undefined, annotationPath),
    ...annotatedRanges.flatMap((range) => validateString(annotationPath, range.trim(), cidr)),
    ...requireLoadBalancer(
      spec.allocateLoadBalancerNodePorts !== undefined,
      'spec.allocateLoadBalancerNodePorts',
    ),
    ...requireLoadBalancer(loadBalancerClass !== undefined, 'spec.loadBalancerClass'),
    ...validateOptionalString('spec.loadBalancerClass', loadBalancerClass, qualifiedName),
  ];
}

function validateTrafficPolicies(spec: ServiceSpec): FieldError[] {
  const { externalTrafficPolicy: external, healthCheckNodePort: port } = spec;
  const policies = ['Cluster', 'Local'];
  const notExternalMessage = 'may only be set for externally-accessible services';
  const noHealthCheckMessage =
    "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
  return [
    ...(external && !isExternallyAccessible(spec)
      ? [invalidValue('spec.externalTrafficPolicy', external, notExternalMessage)]
      : validateEnum('spec.externalTrafficPolicy', external, policies)),
    ...invalidIf(
      port && !needsHealthCheck(spec),
      'spec.healthCheckNodePort',
      port,
      noHealthCheckMessage,
    ),
    ...validateEnum('spec.internalTrafficPolicy', spec.internalTrafficPolicy, policies),
    ...validateEnum('spec.trafficDistribution', spec.trafficDistribution, [
      'PreferClose',
      'PreferSameZone',
      'PreferSameNode',
    ]),
  ];
}

function validateLoadBalancerStatus(
  type: string | undefined,
  ingresses: readonly LoadBalancerIngress[] = [],
): FieldError[] {
  const path = 'status.loadBalancer.ingress';
  if (ingresses.length > 0 && type !== 'LoadBalancer')
    return [forbiddenValue(path, "may only be used when `spec.type` is 'LoadBalancer'")];
  return validateEach(path, ingresses, (itemPath, ingress) => [
    ...validateLoadBalancerIngress(itemPath, ingress),
    ...forbiddenIf(
      ingress.ipMode && !ingress.ip,
      `${itemPath}.ipMode`,
      'may not be specified when `ip` is not set',
    ),
    ...validateEnum(`${itemPath}.ipMode`, ingress.ip && ingress.ipMode, ['Proxy', 'VIP']),
  ]);
}
