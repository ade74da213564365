import type { EndpointSlice, Service } from 'course/kit';

/** One Service with one slice, in short. */
export interface Plan {
  /** `ns1`, if there is none. */
  readonly namespace?: string;
  readonly name: string;
  readonly clusterIP: string;
  /** Of the port `p80`. */
  readonly nodePort?: number;
  readonly externalIPs?: readonly string[];
  readonly balancerIP?: string;
  readonly internal?: 'Cluster' | 'Local';
  readonly external?: 'Cluster' | 'Local';
  readonly affinitySeconds?: number;
  /** The ports, if not only `p80`. What has no target leads to the same port. */
  readonly ports?: readonly PlannedPort[];
  /**
   * Such as `10.180.0.1 here, 10.180.2.1 elsewhere leaving`; `here` is the node `n1`. The states are `ready`, which may
   * be left out, `leaving` (and still serving), `gone` (leaving, and serving no more), and `sick`.
   */
  readonly endpoints: string;
}

export interface PlannedPort {
  readonly name: string;
  readonly port: number;
  readonly nodePort?: number;
  readonly protocol?: 'TCP' | 'UDP' | 'SCTP';
  readonly target?: number;
}

export function serviceOf(plan: Plan): Service {
  const { namespace = 'ns1', name, clusterIP, externalIPs, balancerIP } = plan;
  const { internal, external, affinitySeconds } = plan;
  return {
    metadata: { namespace, name },
    spec: {
      clusterIP,
      ports: portsOf(plan).map(({ target: _, ...port }) => port),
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

/** A plan as a failure tells it: `svc1 (172.30.0.41), nodePort 30080: 10.180.0.1 here`. */
export function tellPlan({ name, clusterIP, endpoints, ports, ...wishes }: Plan): string {
  const told = Object.entries(wishes).map(([key, value]) => `${names[key] ?? key} ${value}`);
  const all = [`${name} (${clusterIP})`, ...(ports ?? []).map(tellPort), ...told];
  return `${all.join(', ')}: ${endpoints || 'no endpoints'}`;
}

/** Such as `port 80, tcp, of the Pod 8080, nodePort 30080`. */
function tellPort({ port, protocol = 'TCP', target, nodePort }: PlannedPort): string {
  const ofPod = target ? `, Pod port ${target}` : '';
  return `port ${port}, ${protocol.toLowerCase()}${ofPod}${nodePort ? `, nodePort ${nodePort}` : ''}`;
}

const names: Readonly<Record<string, string>> = {
  internal: 'internalPolicy',
  external: 'externalPolicy',
};

/** The ports of a Service as they are planned. */
export function portsOf({ ports, nodePort }: Plan): readonly PlannedPort[] {
  return ports ?? [{ name: 'p80', port: 80, ...(nodePort && { nodePort }) }];
}

const conditions = {
  ready: { ready: true, serving: true, terminating: false },
  leaving: { ready: false, serving: true, terminating: true },
  gone: { ready: false, serving: false, terminating: true },
  sick: { ready: false, serving: false, terminating: false },
};

export function sliceOf(plan: Plan): EndpointSlice {
  const { namespace = 'ns1', name, endpoints } = plan;
  const labels = { 'kubernetes.io/service-name': name };
  return {
    metadata: { namespace, name: `${name}-1`, labels },
    addressType: 'IPv4',
    ports: portsOf(plan).map(({ name, port, protocol = 'TCP', target = port }) => {
      return { name, port: target, protocol };
    }),
    endpoints: endpoints.split(', ').flatMap((each) => {
      const [ip, where, state = 'ready'] = each.split(' ');
      if (!ip) return [];
      const nodeName = where === 'here' ? 'n1' : 'n2';
      return [
        { addresses: [ip], conditions: conditions[state as keyof typeof conditions], nodeName },
      ];
    }),
  };
}
