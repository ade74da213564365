// The Services that `npx course nftables` asks the learner's proxy to serve.
import type { EndpointSlice, ProxyState, Service } from 'course/kit';
import { msg } from '../../text/messages.ts';

const clusterIPs = { web: '10.96.0.20', cart: '10.96.0.21', search: '10.96.0.22' } as const;

export const before: ProxyState = createState({
  web: ['10.244.0.5', '10.244.0.6', '10.244.0.7'],
  cart: [],
  search: ['10.244.0.9'],
});

export const after: ProxyState = createState({
  web: ['10.244.0.6', '10.244.0.7'],
  cart: ['10.244.0.8'],
  search: ['10.244.0.9'],
});

/** What each of the learner's functions is given. */
export const descriptions = {
  balancingRules: msg('web has three Pods. Until fullSync works, the course supplies the chain.'),
  fullSync: msg('web has three Pods, cart has none, and search has one.'),
  partialSync: msg("web loses a Pod, cart gets its first, and search doesn't change."),
} as const;

function createState(pods: Record<keyof typeof clusterIPs, readonly string[]>): ProxyState {
  return {
    services: Object.entries(clusterIPs).map(([name, ip]) => createService(name, ip)),
    slices: Object.entries(pods).map(([name, ips]) => createSlice(name, ips)),
  };
}

function createService(name: string, clusterIP: string): Service {
  return {
    metadata: { namespace: 'shop', name },
    spec: { clusterIP, ports: [{ protocol: 'TCP', port: 80, targetPort: 8080 }] },
  };
}

function createSlice(name: string, ips: readonly string[]): EndpointSlice {
  return {
    metadata: { namespace: 'shop', name, labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ports: [{ protocol: 'TCP', port: 8080 }],
    endpoints: ips.map((ip) => ({ addresses: [ip], conditions: { ready: true } })),
  };
}
