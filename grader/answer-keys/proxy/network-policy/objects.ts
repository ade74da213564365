import type {
  ContainerPort,
  LabelSelector,
  NetworkPolicy,
  NetworkPolicySpec,
  Pod,
} from 'course/kit';
import type { Connection, Direction, End, Verdict } from '#exercise/proxy/network-policy';

/** One end of a connection, known to be a Pod. */
export type PodEnd = End & { readonly pod: Pod };

export const app = (name: string): LabelSelector => ({ matchLabels: { app: name } });
export const team = (name: string): LabelSelector => ({ matchLabels: { team: name } });

/**
 * Creates a Pod from a key: `shop/web` gets the label `app=web`, and its namespace gets a `team`
 * label.
 */
function podEnd(key: string, ip: string, teamName: string): PodEnd {
  const [namespace, name] = key.split('/') as [string, string];
  const pod = { metadata: { name, namespace, labels: { app: name } } };
  return { ip, pod, namespaceLabels: { team: teamName } };
}

export const web = podEnd('shop/web', '10.244.1.7', 'sales');
export const db = podEnd('shop/db', '10.244.2.5', 'sales');
export const cache = podEnd('shop/cache', '10.244.1.70', 'sales');
export const testWeb = podEnd('shop-test/web', '10.244.1.8', 'qa');
export const testDb = podEnd('shop-test/db', '10.244.2.6', 'qa');
export const outside: End = { ip: '203.0.113.9' };

/** Returns a copy of the Pod with one container per array of ports. */
export function withPorts(end: PodEnd, ...lists: (ContainerPort[] | undefined)[]): PodEnd {
  const containers = lists.map((ports, i) => ({ name: `c${i + 1}`, ...(ports && { ports }) }));
  return { ...end, pod: { ...end.pod, spec: { containers } } };
}

/** Creates a policy. It selects all Pods in its namespace unless `spec` has a podSelector. */
export function policy(
  name: string,
  spec: Partial<NetworkPolicySpec> = {},
  namespace = 'shop',
): NetworkPolicy {
  return {
    kind: 'NetworkPolicy',
    metadata: { name, namespace },
    spec: { podSelector: {}, ...spec },
  };
}

export function connection(from: End, to: End, port = 80, protocol = 'TCP'): Connection {
  return { from, to, protocol, port };
}

export const allowed: Verdict = { allowed: true };

export function denied(direction: Direction, ...isolatedBy: string[]): Verdict {
  return { allowed: false, direction, isolatedBy };
}
