import { deepEqual, type ServiceSpec } from 'course/kit';
import { isExternallyAccessible, needsHealthCheck, needsNodePorts } from './default-service.ts';

const needsClusterIp = ({ type }: ServiceSpec) => type !== 'ExternalName';
const isLoadBalancer = ({ type }: ServiceSpec) => type === 'LoadBalancer';

/** The fields that only some Services have, each with the test for whether it applies. */
const typeDependentFields = {
  clusterIP: needsClusterIp,
  clusterIPs: needsClusterIp,
  ipFamilies: needsClusterIp,
  ipFamilyPolicy: needsClusterIp,
  externalTrafficPolicy: isExternallyAccessible,
  healthCheckNodePort: needsHealthCheck,
  allocateLoadBalancerNodePorts: isLoadBalancer,
  loadBalancerClass: isLoadBalancer,
} as const;

/**
 * Drops the fields that only applied to a Service's previous type, unless the update changes them.
 * Upstream: kubernetes pkg/registry/core/service/strategy.go, dropTypeDependentFields.
 */
export function dropTypeDependentFields(spec: ServiceSpec, old: ServiceSpec): ServiceSpec {
  const dropped = (Object.keys(typeDependentFields) as (keyof typeof typeDependentFields)[]).filter(
    (name) =>
      typeDependentFields[name](old) &&
      !typeDependentFields[name](spec) &&
      deepEqual(spec[name], old[name]),
  );
  return {
    ...spec,
    ...Object.fromEntries(dropped.map((name) => [name, undefined])),
    ...(shouldDropNodePorts(spec, old) && {
      ports: spec.ports?.map(({ nodePort: _, ...port }) => port),
    }),
  };
}

function shouldDropNodePorts(spec: ServiceSpec, old: ServiceSpec): boolean {
  const isOldNodePort = (number: number) => old.ports?.some(({ nodePort }) => nodePort === number);
  const hasOnlyOldNodePorts = (spec.ports ?? []).every(
    ({ nodePort }) => !nodePort || isOldNodePort(nodePort),
  );
  return needsNodePorts(old) && !needsNodePorts(spec) && hasOnlyOldNodePorts;
}
