import type { Service, ServicePort } from '../kubernetes.ts';

/**
 * The information that a proxy needs about one Service port.
 * Upstream: kubernetes v1.32, pkg/proxy/serviceport.go, BaseServicePortInfo.
 */
export interface ServicePortInfo {
  /** `namespace/service:port`, without the colon if the port has no name. */
  readonly name: string;
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  readonly clusterIP: string;
  readonly port: number;
  /** Absent if there is no node port. */
  readonly nodePort?: number;
  /** The Service's `externalIPs` and load balancer addresses, all of which use the same `port`. */
  readonly externalIPs: readonly string[];
  /** If `Local`, connections to the cluster IP may use only endpoints on this node. */
  readonly internalPolicy: 'Cluster' | 'Local';
  /** Likewise for connections to the node port and external addresses. */
  readonly externalPolicy: 'Cluster' | 'Local';
  /** How many seconds a client sticks to the same endpoint. If absent, each connection is routed independently. */
  readonly affinitySeconds?: number;
}

/** Returns all the ports that a proxy must serve. Headless and `ExternalName` Services have none, because DNS alone handles them. */
export function servicePortInfos(services: readonly Service[]): ServicePortInfo[] {
  return services
    .filter(isProxied)
    .flatMap(
      (service) => service.spec?.ports?.map((port) => toServicePortInfo(service, port)) ?? [],
    );
}

function isProxied({ spec }: Service): boolean {
  return !!spec?.clusterIP && spec.clusterIP !== 'None' && spec.type !== 'ExternalName';
}

function toServicePortInfo(
  { metadata, spec, status }: Service,
  port: ServicePort,
): ServicePortInfo {
  const ingress = status?.loadBalancer?.ingress ?? [];
  const loadBalancerIPs =
    spec?.type === 'LoadBalancer' ? ingress.flatMap(({ ip }) => ip ?? []) : [];
  const timeoutSeconds = spec?.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800;
  const key = `${metadata?.namespace ?? 'default'}/${metadata?.name}`;
  return {
    name: port.name ? `${key}:${port.name}` : key,
    protocol: (port.protocol ?? 'TCP').toLowerCase() as ServicePortInfo['protocol'],
    clusterIP: spec?.clusterIP ?? '',
    port: port.port,
    ...(port.nodePort && { nodePort: port.nodePort }),
    externalIPs: [...(spec?.externalIPs ?? []), ...loadBalancerIPs],
    internalPolicy: spec?.internalTrafficPolicy === 'Local' ? 'Local' : 'Cluster',
    externalPolicy: spec?.externalTrafficPolicy === 'Local' ? 'Local' : 'Cluster',
    ...(spec?.sessionAffinity === 'ClientIP' && { affinitySeconds: timeoutSeconds }),
  };
}
