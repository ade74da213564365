import type { Endpoint, EndpointSlice } from '../kubernetes.ts';
import type { ServicePortInfo } from './service-port.ts';

/**
 * An endpoint of one Service port, as seen by the proxy on a particular node.
 * Upstream: kubernetes v1.32, pkg/proxy/endpoint.go and endpointslicecache.go.
 */
export interface EndpointInfo {
  /** Such as `10.180.0.1:80`. */
  readonly address: string;
  /** Whether it accepts new connections. */
  readonly ready: boolean;
  /** Whether it would be ready if its Pod weren't being deleted. */
  readonly serving: boolean;
  /** Whether its Pod is being deleted. */
  readonly terminating: boolean;
  /** Whether it's on this node. */
  readonly local: boolean;
}

/** Returns a port's IPv4 endpoints, sorted by address. An endpoint listed in several slices appears only once. */
export function endpointInfos(
  port: ServicePortInfo,
  slices: readonly EndpointSlice[],
  nodeName: string,
): EndpointInfo[] {
  const byAddress = new Map<string, EndpointInfo>();
  for (const { metadata, addressType, ports, endpoints } of slices) {
    const service = metadata?.labels?.['kubernetes.io/service-name'];
    const key = `${metadata?.namespace ?? 'default'}/${service}`;
    for (const { name, port: targetPort, protocol = 'TCP' } of ports ?? []) {
      const nameMatches = port.name === (name ? `${key}:${name}` : key);
      if (!nameMatches || !targetPort || protocol.toLowerCase() !== port.protocol) continue;
      if (addressType !== 'IPv4') continue;
      for (const endpoint of endpoints) {
        const info = toEndpointInfo(endpoint, targetPort, nodeName);
        if (!byAddress.has(info.address) || info.local) byAddress.set(info.address, info);
      }
    }
  }
  return [...byAddress.values()].sort((a, b) => (a.address < b.address ? -1 : 1));
}

/** Unset conditions default to those of a healthy endpoint. */
function toEndpointInfo(
  { addresses, conditions, nodeName }: Endpoint,
  port: number,
  localNodeName: string,
): EndpointInfo {
  const { ready = true, serving = true, terminating = false } = conditions ?? {};
  return {
    address: `${addresses[0]}:${port}`,
    ready,
    serving,
    terminating,
    local: nodeName === localNodeName,
  };
}
