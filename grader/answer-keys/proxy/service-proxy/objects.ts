import type { EndpointSlice, Service } from 'course/kit';

/**
 * A compact description of a Service with one EndpointSlice. Failure messages print its field
 * names.
 */
export interface ServiceFixture {
  /** Defaults to `ns1`. */
  readonly namespace?: string;
  readonly name: string;
  readonly clusterIP: string;
  /** The node port of the default port, `p80`. */
  readonly nodePort?: number;
  readonly externalIPs?: readonly string[];
  readonly balancerIP?: string;
  readonly internal?: 'Cluster' | 'Local';
  readonly external?: 'Cluster' | 'Local';
  readonly affinitySeconds?: number;
  /**
   * Defaults to the single port `p80`. A port without a `target` forwards to the same port number.
   */
  readonly ports?: readonly PortFixture[];
  /**
   * For example, `10.180.0.1 here, 10.180.2.1 elsewhere
   * leaving`, where `here` means node `n1`. The states are `ready` (the default), `leaving` (terminating but still serving), `gone` (terminating and not serving) and `sick`
   * (not ready).
   */
  readonly endpoints: string;
}

export interface PortFixture {
  readonly name: string;
  readonly port: number;
  readonly nodePort?: number;
  readonly protocol?: 'TCP' | 'UDP' | 'SCTP';
  readonly target?: number;
}

export function createService(fixture: ServiceFixture): Service {
  const { namespace = 'ns1', name, clusterIP, externalIPs, balancerIP } = fixture;
  const { internal, external, affinitySeconds } = fixture;
  return {
    metadata: { namespace, name },
    spec: {
      clusterIP,
      ports: getPorts(fixture).map(({ target: _, ...port }) => port),
      ...(balancerIP && { type: 'LoadBalancer' }),
      ...(externalIPs && { externalIPs: [...externalIPs] }),
      ...(internal && { internalTrafficPolicy: internal }),
      ...(external && { externalTrafficPolicy: external }),
      ...(affinitySeconds && {
        sessionAffinity: 'ClientIP',
        sessionAffinityConfig: { clientIP: { timeoutSeconds: affinitySeconds } },
      }),
    },
    ...(balancerIP && { status: { loadBalancer: { ingress: [{ ip: balancerIP }] } } }),
  };
}

/** Formats a Service and its endpoints for a failure message. */
export function formatFixture({
  name,
  clusterIP,
  endpoints,
  ports,
  ...options
}: ServiceFixture): string {
  const details = Object.entries(options).map(
    ([key, value]) => `${fieldLabels[key] ?? key} ${value}`,
  );
  const parts = [`${name} (${clusterIP})`, ...(ports ?? []).map(formatPort), ...details];
  const described = endpoints.replace(/[a-z]+/g, (word) => endpointLabels[word] ?? word);
  return `${parts.join(', ')}: ${described || 'no endpoints'}`;
}

/** Formats a port as `port 80, tcp, Pod port 8080, nodePort 30080`. */
function formatPort({ port, protocol = 'TCP', target, nodePort }: PortFixture): string {
  const podPort = target ? `, Pod port ${target}` : '';
  return `port ${port}, ${protocol.toLowerCase()}${podPort}${nodePort ? `, nodePort ${nodePort}` : ''}`;
}

const endpointLabels: Readonly<Record<string, string>> = {
  here: 'on this node',
  elsewhere: 'on another node',
  ready: '(ready)',
  leaving: '(terminating, serving)',
  gone: '(terminating, not serving)',
  sick: '(not ready)',
};

const fieldLabels: Readonly<Record<string, string>> = {
  internal: 'internalPolicy',
  external: 'externalPolicy',
};

/** Returns a Service's ports, with the default applied. */
export function getPorts({ ports, nodePort }: ServiceFixture): readonly PortFixture[] {
  return ports ?? [{ name: 'p80', port: 80, ...(nodePort && { nodePort }) }];
}

const conditions = {
  ready: { ready: true, serving: true, terminating: false },
  leaving: { ready: false, serving: true, terminating: true },
  gone: { ready: false, serving: false, terminating: true },
  sick: { ready: false, serving: false, terminating: false },
};

export function createSlice(fixture: ServiceFixture): EndpointSlice {
  const { namespace = 'ns1', name, endpoints } = fixture;
  const labels = { 'kubernetes.io/service-name': name };
  return {
    metadata: { namespace, name: `${name}-1`, labels },
    addressType: 'IPv4',
    ports: getPorts(fixture).map(({ name, port, protocol = 'TCP', target = port }) => {
      return { name, port: target, protocol };
    }),
    endpoints: endpoints.split(', ').flatMap((entry) => {
      const [ip, location, state = 'ready'] = entry.split(' ');
      if (!ip) return [];
      const nodeName = location === 'here' ? 'n1' : 'n2';
      return [
        { addresses: [ip], conditions: conditions[state as keyof typeof conditions], nodeName },
      ];
    }),
  };
}
