import type { Service, ServicePort, ServiceSpec, ServiceStatus } from 'course/kit';

/** Returns true for the Service types that open a port on every node. */
export function needsNodePorts({ type }: ServiceSpec): boolean {
  return type === 'NodePort' || type === 'LoadBalancer';
}

/** Returns true if a Service can receive traffic from outside the cluster. */
export function isExternallyAccessible(spec: ServiceSpec): boolean {
  return needsNodePorts(spec) || (spec.type === 'ClusterIP' && Boolean(spec.externalIPs?.length));
}

/** Returns true if a load balancer must probe each node for local Pods. */
export function needsHealthCheck({ type, externalTrafficPolicy }: ServiceSpec): boolean {
  return type === 'LoadBalancer' && externalTrafficPolicy === 'Local';
}

/**
 * Applies the defaults for a Service.
 * Upstream: kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_Service.
 */
export function defaultService({ spec = {}, status, ...service }: Service): Service {
  const { type = 'ClusterIP', sessionAffinity = 'None', ports } = spec;
  return {
    ...service,
    spec: {
      ...(isExternallyAccessible({ ...spec, type }) && { externalTrafficPolicy: 'Cluster' }),
      ...(type === 'LoadBalancer' && { allocateLoadBalancerNodePorts: true }),
      ...spec,
      internalTrafficPolicy:
        type === 'ExternalName' ? undefined : (spec.internalTrafficPolicy ?? 'Cluster'),
      ...(ports && { ports: ports.map(defaultServicePort) }),
      type,
      sessionAffinity,
      sessionAffinityConfig: defaultSessionAffinityConfig(sessionAffinity, spec),
    },
    status: defaultServiceStatus(status, type),
  };
}

function defaultServicePort(port: ServicePort): ServicePort {
  return { protocol: 'TCP', targetPort: port.port, ...port };
}

/** By default, a client sticks to its Pod for three hours. */
function defaultSessionAffinityConfig(affinity: string, { sessionAffinityConfig }: ServiceSpec) {
  if (affinity === 'None') return undefined;
  const { clientIP } = sessionAffinityConfig ?? {};
  return { clientIP: { timeoutSeconds: 10_800, ...clientIP } };
}

function defaultServiceStatus(status: ServiceStatus | undefined, type: string): ServiceStatus {
  const ingress = status?.loadBalancer?.ingress?.map((each) =>
    each.ip && type === 'LoadBalancer' ? { ipMode: 'VIP', ...each } : each,
  );
  return { ...status, loadBalancer: ingress ? { ingress } : {} };
}
