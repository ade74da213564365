import type { EndpointSlice, Service, ServiceSpec } from 'course/kit';
import { addresses, type pods } from './network.ts';

type Pod = (typeof pods)[number];

/** The port that all Pods listen on. */
export const podPort = 8080;

/** The addresses of each Service. All use port 80 on their cluster IP. */
export const serviceAddresses = {
  web: { clusterIP: '10.96.0.1', nodePort: 30_001 },
  empty: { clusterIP: '10.96.0.2', nodePort: 30_002 },
  here: { clusterIP: '10.96.0.3', nodePort: 30_003 },
  elsewhere: { clusterIP: '10.96.0.4', nodePort: 30_004 },
  inside: { clusterIP: '10.96.0.5', nodePort: 30_005 },
  sticky: { clusterIP: '10.96.0.6', nodePort: 30_006 },
} as const;

type ServiceName = keyof typeof serviceAddresses;

/** Not assigned to any host. An external router would forward its traffic to the node. */
export const externalIP = '198.51.100.1';

const externalPolicyLocal = { externalTrafficPolicy: 'Local' };

export const services: Service[] = [
  service('web', { externalIPs: [externalIP] }),
  service('empty'),
  service('here', externalPolicyLocal),
  service('elsewhere', externalPolicyLocal),
  service('inside', { internalTrafficPolicy: 'Local' }),
  service('sticky', { sessionAffinity: 'ClientIP' }),
];

/** All Pods really run on the one node, but some endpoints claim to be on another. */
export const slices: EndpointSlice[] = [
  slice('web', { node: ['pod-1', 'pod-2', 'pod-3'] }),
  slice('here', { node: ['pod-1'], other: ['pod-2'] }),
  slice('elsewhere', { other: ['pod-2'] }),
  slice('inside', { other: ['pod-2'] }),
  slice('sticky', { node: ['pod-1', 'pod-2', 'pod-3'] }),
];

function service(name: ServiceName, overrides: ServiceSpec = {}): Service {
  const { clusterIP, nodePort } = serviceAddresses[name];
  const ports = [{ port: 80, targetPort: podPort, nodePort }];
  return {
    metadata: { name, namespace: 'default' },
    spec: { type: 'NodePort', clusterIP, ports, ...overrides },
  };
}

function slice(
  name: ServiceName,
  podsByNode: Partial<Record<'node' | 'other', Pod[]>>,
): EndpointSlice {
  return {
    metadata: { name, namespace: 'default', labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ports: [{ port: podPort }],
    endpoints: Object.entries(podsByNode).flatMap(([nodeName, pods]) =>
      pods.map((pod) => ({ addresses: [addresses[pod]], nodeName, conditions: { ready: true } })),
    ),
  };
}
