import type { ProxyState } from 'course/kit';

/** A Service with one TCP port. */
export interface SampleService {
  readonly name: string;
  readonly ip: string;
  readonly podIPs: readonly string[];
}

export const servicePort = 80;
export const podPort = 8080;
export const webIP = '10.96.0.7';
export const webPodIPs = ['10.244.1.4', '10.244.2.5', '10.244.3.6'];

export function createWeb(pods: number): SampleService {
  return { name: 'web', ip: webIP, podIPs: webPodIPs.slice(0, pods) };
}

/** Returns the Services that come before web. Each has one Pod. */
export function createOthers(count: number): SampleService[] {
  return Array.from({ length: count }, (_, i) => ({
    name: `app-${i + 1}`,
    ip: `10.97.${i >> 8}.${i & 255}`,
    podIPs: [`10.244.${100 + (i >> 8)}.${i & 255}`],
  }));
}

export function toProxyState(services: readonly SampleService[]): ProxyState {
  return {
    services: services.map(({ name, ip }) => ({
      metadata: { name, namespace: 'default' },
      spec: { clusterIP: ip, ports: [{ port: servicePort }] },
    })),
    slices: services.map(({ name, podIPs }) => ({
      metadata: { name, namespace: 'default', labels: { 'kubernetes.io/service-name': name } },
      addressType: 'IPv4',
      ports: [{ port: podPort }],
      endpoints: podIPs.map((ip) => ({ addresses: [ip] })),
    })),
  };
}
