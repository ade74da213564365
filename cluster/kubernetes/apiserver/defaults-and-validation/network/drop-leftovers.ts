import { deepEqual, type ServiceSpec } from 'course/kit';
import { needsNodePorts } from './default-service.ts';

/**
 * A Service that changes its type loses what only the old type had, unless somebody asks for it anew.
 * Settled by kubernetes pkg/registry/core/service/strategy.go, dropTypeDependentFields.
 */
export function dropLeftovers(spec: ServiceSpec, old: ServiceSpec): ServiceSpec {
  if (spec.type === old.type) return spec;
  const ofNodePorts = ['externalTrafficPolicy'] as const;
  const ofBalancers = [
    ...(['allocateLoadBalancerNodePorts', 'healthCheckNodePort', 'loadBalancerClass'] as const),
  ];
  const ofAddresses = ['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy'] as const;
  const gone = [
    ...(needsNodePorts(spec) ? [] : ofNodePorts),
    ...(spec.type === 'LoadBalancer' ? [] : ofBalancers),
    ...(spec.type === 'ExternalName' ? ofAddresses : []),
  ].filter((name) => deepEqual(spec[name], old[name]));
  return { ...spec, ...Object.fromEntries(gone.map((name) => [name, undefined])) };
}
