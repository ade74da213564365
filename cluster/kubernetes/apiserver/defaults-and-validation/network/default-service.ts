import type { Service, ServicePort, ServiceSpec } from 'course/kit';

/** Types whose ports are open on every node. */
export function needsNodePorts({ type }: ServiceSpec): boolean {
  return type === 'NodePort' || type === 'LoadBalancer';
}

/** A Service with all that its author left out. Settled by kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_Service. */
export function fillService({ spec = {}, ...service }: Service): Service {
  const { type = 'ClusterIP', sessionAffinity = 'None', ports } = spec;
  const isOpen = needsNodePorts({ type });
  return {
    ...service,
    spec: {
      ...(isOpen && { externalTrafficPolicy: 'Cluster' }),
      ...(type === 'LoadBalancer' && { allocateLoadBalancerNodePorts: true }),
      ...(type !== 'ExternalName' && { internalTrafficPolicy: 'Cluster' }),
      ...spec,
      ...(ports && { ports: ports.map(fillPort) }),
      type,
      sessionAffinity,
      sessionAffinityConfig: fillAffinity(sessionAffinity, spec),
    },
  };
}

function fillPort(port: ServicePort): ServicePort {
  return { protocol: 'TCP', targetPort: port.port, ...port };
}

/** A client stays with its Pod for three hours. */
function fillAffinity(affinity: string, { sessionAffinityConfig }: ServiceSpec) {
  if (affinity === 'None') return undefined;
  const { clientIP } = sessionAffinityConfig ?? {};
  return { clientIP: { timeoutSeconds: 10_800, ...clientIP } };
}
