import type { Endpoint, EndpointSlice, ProxyState, Service } from 'course/kit';

/** A Service and its Pods, in short. */
export interface App {
  /** `namespace/name`. */
  readonly name: string;
  readonly clusterIP: string;
  readonly externalIPs?: readonly string[];
  readonly ports: readonly AppPort[];
  readonly pods: readonly Endpoint[];
}

export interface AppPort {
  readonly name: string;
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
  readonly port: number;
  readonly targetPort: number;
}

export const http: AppPort = { name: 'http', protocol: 'TCP', port: 80, targetPort: 8080 };
export const metrics: AppPort = { name: 'metrics', protocol: 'TCP', port: 9090, targetPort: 9090 };
export const dnsUdp: AppPort = { name: 'dns', protocol: 'UDP', port: 53, targetPort: 5353 };
export const dnsTcp: AppPort = { name: 'dns-tcp', protocol: 'TCP', port: 53, targetPort: 8080 };
export const sctp: AppPort = { name: 'sip', protocol: 'SCTP', port: 5060, targetPort: 5060 };

export const ready = { ready: true, serving: true, terminating: false };
export const starting = { ready: false, serving: false, terminating: false };
export const draining = { ready: false, serving: true, terminating: true };

export const web: App = {
  name: 'shop/web',
  clusterIP: '10.96.0.20',
  ports: [http],
  pods: [pod(5), pod(6)],
};
export const cart: App = {
  name: 'shop/cart',
  clusterIP: '10.96.0.21',
  ports: [http],
  pods: [pod(7)],
};

export function pod(n: number, conditions = ready): Endpoint {
  return { addresses: [`10.244.0.${n}`], conditions };
}

/** Returns up to 100 Services with one Pod each. */
export function manyApps(count: number): App[] {
  return Array.from({ length: count }, (_, i) => ({
    name: `team/app-${i}`,
    clusterIP: `10.96.1.${i + 1}`,
    ports: [http],
    pods: [pod(100 + i)],
  }));
}

export function toState(apps: readonly App[]): ProxyState {
  return structuredClone({ services: apps.map(toService), slices: apps.flatMap(toSlices) });
}

function toService({ name: key, clusterIP, externalIPs, ports }: App): Service {
  const [namespace, name] = key.split('/') as [string, string];
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { namespace, name },
    spec: { clusterIP, ports: [...ports], ...(externalIPs && { externalIPs: [...externalIPs] }) },
  };
}

/** Small, so that even small Services have several slices. */
const podsPerSlice = 3;

function toSlices({ name: key, ports, pods }: App): EndpointSlice[] {
  const [namespace, name] = key.split('/') as [string, string];
  return Array.from({ length: Math.ceil(pods.length / podsPerSlice) }, (_, i) => ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { namespace, name: `${name}-s${i}`, labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ports: ports.map(({ name, protocol, targetPort }) => ({ name, protocol, port: targetPort })),
    endpoints: pods.slice(i * podsPerSlice, (i + 1) * podsPerSlice),
  }));
}
