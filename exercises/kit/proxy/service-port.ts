import type { Service, ServicePort } from '../kubernetes.ts';

/**
 * One port of one Service, with what a proxy wants to know.
 *
 * Upstream: kubernetes v1.32, pkg/proxy/serviceport.go, BaseServicePortInfo.
 */
export interface ServicePortInfo {
  /** `namespace/service:port`; without the colon when the port has no name. */
  readonly name: string;
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  readonly clusterIP: string;
  readonly port: number;
  /** Absent: there is none. */
  readonly nodePort?: number;
  /** The Service's `externalIPs` and the addresses that its load balancer has, on which it has the same `port`. */
  readonly externalIPs: readonly string[];
  /** `Local`: only endpoints on this node may be used for connections to the cluster IP. */
  readonly internalPolicy: 'Cluster' | 'Local';
  /** The same for connections to the node port and the external addresses. */
  readonly externalPolicy: 'Cluster' | 'Local';
  /** For how many seconds a client comes to the same endpoint again; absent: each connection is for itself. */
  readonly affinitySeconds?: number;
}

/** All ports that a proxy has to serve. Headless Services and those of the type `ExternalName` have none: DNS alone serves them. */
export function servicePortInfos(services: readonly Service[]): ServicePortInfo[] {
  return services
    .filter(isProxied)
    .flatMap((service) => service.spec?.ports?.map((port) => infoOf(service, port)) ?? []);
}

function isProxied({ spec }: Service): boolean {
  return !!spec?.clusterIP && spec.clusterIP !== 'None' && spec.type !== 'ExternalName';
}

function infoOf({ metadata, spec, status }: Service, port: ServicePort): ServicePortInfo {
  const ingress = status?.loadBalancer?.ingress ?? [];
  const balancers = spec?.type === 'LoadBalancer' ? ingress.flatMap(({ ip }) => ip ?? []) : [];
  const seconds = spec?.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800;
  const key = `${metadata?.namespace ?? 'default'}/${metadata?.name}`;
  return {
    name: port.name ? `${key}:${port.name}` : key,
    protocol: (port.protocol ?? 'TCP').toLowerCase() as ServicePortInfo['protocol'],
    clusterIP: spec?.clusterIP ?? '',
    port: port.port,
    ...(port.nodePort && { nodePort: port.nodePort }),
    externalIPs: [...(spec?.externalIPs ?? []), ...balancers],
    internalPolicy: spec?.internalTrafficPolicy === 'Local' ? 'Local' : 'Cluster',
    externalPolicy: spec?.externalTrafficPolicy === 'Local' ? 'Local' : 'Cluster',
    ...(spec?.sessionAffinity === 'ClientIP' && { affinitySeconds: seconds }),
  };
}
