import { deepEqual, type ServiceSpec } from 'course/kit';
import { isExternal, needsHealthCheck, needsNodePorts } from './default-service.ts';

const hasAddress = ({ type }: ServiceSpec) => type !== 'ExternalName';
const isBalancer = ({ type }: ServiceSpec) => type === 'LoadBalancer';

/** Fields that only some Services have, and which those are. */
const needs = {
  clusterIP: hasAddress,
  clusterIPs: hasAddress,
  ipFamilies: hasAddress,
  ipFamilyPolicy: hasAddress,
  externalTrafficPolicy: isExternal,
  healthCheckNodePort: needsHealthCheck,
  allocateLoadBalancerNodePorts: isBalancer,
  loadBalancerClass: isBalancer,
} as const;

/**
 * A Service that changes its type loses what only the old type had, unless somebody asks for it anew.
 * Upstream: kubernetes pkg/registry/core/service/strategy.go, dropTypeDependentFields.
 */
export function dropLeftovers(spec: ServiceSpec, old: ServiceSpec): ServiceSpec {
  const gone = (Object.keys(needs) as (keyof typeof needs)[]).filter(
    (name) => needs[name](old) && !needs[name](spec) && deepEqual(spec[name], old[name]),
  );
  return {
    ...spec,
    ...Object.fromEntries(gone.map((name) => [name, undefined])),
    ...(closesNodePorts(spec, old) && {
      ports: spec.ports?.map(({ nodePort: _, ...port }) => port),
    }),
  };
}

function closesNodePorts(spec: ServiceSpec, old: ServiceSpec): boolean {
  const isOld = (number: number) => old.ports?.some(({ nodePort }) => nodePort === number);
  const areOld = (spec.ports ?? []).every(({ nodePort }) => !nodePort || isOld(nodePort));
  return needsNodePorts(old) && !needsNodePorts(spec) && areOld;
}
