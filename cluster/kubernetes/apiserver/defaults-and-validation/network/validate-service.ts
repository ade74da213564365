import type { FieldError, Service, ServicePort, ServiceSpec } from 'course/kit';
import {
  checkChoice,
  checkText,
  forbiddenValue,
  invalidValue,
  repeatedValue,
  requiredValue,
} from '#apimachinery';
import { checkLabels } from '../fields/metadata.ts';
import { checkPortNumber, checkPortReference, protocols } from '../fields/ports.ts';
import { dnsLabel, dnsSubdomain } from '../fields/text-formats.ts';
import { needsNodePorts } from './default-service.ts';

const types = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];
const longestAffinity = 86_400;

/** What is wrong with a Service, whatever others there are. Settled by kubernetes pkg/apis/core/validation/validation.go, ValidateService. */
export function checkService({ spec = {} }: Service): FieldError[] {
  const { type, ports = [], clusterIP } = spec;
  const isHeadless = clusterIP === 'None';
  const isOther = type === 'ExternalName';
  const noHead = `may not be set to 'None' for ${type} services`;
  return [
    ...(ports.length === 0 && !isHeadless && !isOther ? [requiredValue('spec.ports')] : []),
    ...(isHeadless && needsNodePorts(spec)
      ? [invalidValue('spec.clusterIPs[0]', 'None', noHead)]
      : []),
    ...(isOther ? checkExternalName(spec) : []),
    ...ports.flatMap((port, i) =>
      checkPort(`spec.ports[${i}]`, port, ports.slice(0, i), ports.length > 1),
    ),
    ...checkLabels('spec.selector', spec.selector),
    ...checkChoice('spec.sessionAffinity', spec.sessionAffinity, ['ClientIP', 'None']),
    ...checkAffinity(spec),
    ...checkChoice('spec.type', type, types),
    ...checkNodePorts(spec),
    ...checkPolicies(spec),
  ];
}

function checkExternalName({ clusterIP, externalName = '' }: ServiceSpec): FieldError[] {
  const name = externalName.replace(/\.$/, '');
  return [
    ...(clusterIP
      ? [forbiddenValue('spec.clusterIPs', 'may not be set for ExternalName services')]
      : []),
    ...(name
      ? checkText('spec.externalName', name, dnsSubdomain)
      : [requiredValue('spec.externalName')]),
  ];
}

function checkPort(
  field: string,
  port: ServicePort,
  before: readonly ServicePort[],
  isOneOfMany: boolean,
): FieldError[] {
  const { name, protocol } = port;
  const isRepeated = before.some((each) => each.port === port.port && each.protocol === protocol);
  return [
    ...(name ? checkText(`${field}.name`, name, dnsLabel) : []),
    ...(!name && isOneOfMany ? [requiredValue(`${field}.name`)] : []),
    ...(name && before.some((each) => each.name === name)
      ? [repeatedValue(`${field}.name`, name)]
      : []),
    ...checkPortNumber(`${field}.port`, port.port),
    ...checkChoice(`${field}.protocol`, protocol, protocols),
    ...checkPortReference(`${field}.targetPort`, port.targetPort),
    ...(isRepeated ? [repeatedValue(field, { protocol, port: port.port })] : []),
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
    return isRepeated ? [repeatedValue(field, nodePort)] : [];
  });
}

function checkPolicies(spec: ServiceSpec): FieldError[] {
  const { externalTrafficPolicy: external, internalTrafficPolicy: internal } = spec;
  const isOpen = needsNodePorts(spec) || (spec.externalIPs ?? []).length > 0;
  const policies = ['Cluster', 'Local'];
  const notOpen = 'may only be set for externally-accessible services';
  return [
    ...(external && !isOpen
      ? [invalidValue('spec.externalTrafficPolicy', external, notOpen)]
      : checkChoice('spec.externalTrafficPolicy', external, policies)),
    ...checkChoice('spec.internalTrafficPolicy', internal, policies),
  ];
}
