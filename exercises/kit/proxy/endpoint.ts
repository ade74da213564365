import type { Endpoint, EndpointSlice } from '../kubernetes.ts';
import type { ServicePortInfo } from './service-port.ts';

/**
 * One endpoint of one port of a Service, as a proxy on one node sees it.
 *
 * Upstream: kubernetes v1.32, pkg/proxy/endpoint.go and endpointslicecache.go.
 */
export interface EndpointInfo {
  /** `10.180.0.1:80` */
  readonly address: string;
  /** Takes new connections. */
  readonly ready: boolean;
  /** Would be ready if its Pod were not being deleted. */
  readonly serving: boolean;
  /** Its Pod is being deleted. */
  readonly terminating: boolean;
  /** Is it on this node? */
  readonly local: boolean;
}

/** The endpoints of a port, in the order of their addresses, those of IPv4 only. One that several slices list counts once. */
export function endpointInfos(
  port: ServicePortInfo,
  slices: readonly EndpointSlice[],
  nodeName: string,
): EndpointInfo[] {
  const found = new Map<string, EndpointInfo>();
  for (const { metadata, addressType, ports, endpoints } of slices) {
    const service = metadata?.labels?.['kubernetes.io/service-name'];
    const key = `${metadata?.namespace ?? 'default'}/${service}`;
    for (const { name, port: number, protocol = 'TCP' } of ports ?? []) {
      const isAsked = port.name === (name ? `${key}:${name}` : key);
      if (!isAsked || !number || protocol.toLowerCase() !== port.protocol) continue;
      if (addressType !== 'IPv4') continue;
      for (const endpoint of endpoints) {
        const info = infoOf(endpoint, number, nodeName);
        if (!found.has(info.address) || info.local) found.set(info.address, info);
      }
    }
  }
  return [...found.values()].sort((a, b) => (a.address < b.address ? -1 : 1));
}

/** Conditions that nobody states count as those of a healthy endpoint. */
function infoOf(
  { addresses, conditions, nodeName }: Endpoint,
  port: number,
  here: string,
): EndpointInfo {
  const { ready = true, serving = true, terminating = false } = conditions ?? {};
  return {
    address: `${addresses[0]}:${port}`,
    ready,
    serving,
    terminating,
    local: nodeName === here,
  };
}
