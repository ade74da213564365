import type { Service, ServicePort, ServiceSpec, ServiceStatus } from 'course/kit';

/** Types whose ports are open on every node. */
export function needsNodePorts({ type }: ServiceSpec): boolean {
  return type === 'NodePort' || type === 'LoadBalancer';
}

/** Whether traffic can come from outside the cluster. */
export function isExternal(spec: ServiceSpec): boolean {
  return needsNodePorts(spec) || (spec.type === 'ClusterIP' && Boolean(spec.externalIPs?.length));
}

/** Whether a load balancer has to ask each node if it has a Pod. */
export function needsHealthCheck({ type, externalTrafficPolicy }: ServiceSpec): boolean {
  return type === 'LoadBalancer' && externalTrafficPolicy === 'Local';
}

/** A Service with all that its author left out. Upstream: kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_Service. */
export function fillService({ spec = {}, status, ...service }: Service): Service {
  const { type = 'ClusterIP', sessionAffinity = 'None', ports } = spec;
  return {
    ...service,
    spec: {
      ...(isExternal({ ...spec, type }) && { externalTrafficPolicy: 'Cluster' }),
      ...(type === 'LoadBalancer' && { allocateLoadBalancerNodePorts: true }),
      ...spec,
      internalTrafficPolicy:
        type === 'ExternalName' ? undefined : (spec.internalTrafficPolicy ?? 'Cluster'),
      ...(ports && { ports: ports.map(fillPort) }),
      type,
      sessionAffinity,
      sessionAffinityConfig: fillAffinity(sessionAffinity, spec),
    },
    status: fillStatus(status, type),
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

function fillStatus(status: ServiceStatus | undefined, type: string): ServiceStatus {
  const ingress = status?.loadBalancer?.ingress?.map((each) =>
    each.ip && type === 'LoadBalancer' ? { ipMode: 'VIP', ...each } : each,
  );
  return { ...status, loadBalancer: ingress ? { ingress } : {} };
}
