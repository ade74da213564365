import {
  isInNetwork,
  matchesLabelSelector,
  type NetworkPolicy,
  type NetworkPolicyPeer,
  type NetworkPolicyPort,
  type Pod,
  type StringMap,
} from 'course/kit';

/** Ingress is traffic into a Pod, and Egress is traffic out of it. */
export type Direction = 'Ingress' | 'Egress';

/** One end of a connection: a Pod, or just an address. */
export interface End {
  /** An IPv4 address, such as `10.244.1.7`. */
  readonly ip: string;
  /** Missing if no Pod has this address. A Pod always has `metadata.namespace`. */
  readonly pod?: Pod;
  /** The labels of the Pod's namespace. */
  readonly namespaceLabels?: StringMap;
}

/** A new connection. If the client connected to a Service, `to` and `port` already refer to the chosen Pod. */
export interface Connection {
  readonly from: End;
  readonly to: End;
  /** `TCP`, `UDP` or `SCTP`. */
  readonly protocol: string;
  /** The destination port. */
  readonly port: number;
}

/** What happens to a connection. */
export type Verdict =
  | { readonly allowed: true }
  | {
      readonly allowed: false;
      /** Egress if the connection can't leave `from`, or Ingress if it can't enter `to`. */
      readonly direction: Direction;
      /** The names of the policies that isolate that Pod in this direction. */
      readonly isolatedBy: readonly string[];
    };

/** A policy isolates the Pods it selects in its own namespace, in the directions it covers. */
export function isolates(policy: NetworkPolicy, pod: Pod, direction: Direction): boolean {
  if (policy.metadata!.namespace !== pod.metadata!.namespace) return false;
  const { podSelector, policyTypes, egress } = policy.spec!;
  if (!matchesLabelSelector(podSelector, pod.metadata!.labels)) return false;
  if (policyTypes?.length) return policyTypes.includes(direction);
  return direction === 'Ingress' || Boolean(egress?.length);
}

/** Both of a peer's selectors must match. A missing selector isn't the same as an empty one. */
export function matchesPeer(peer: NetworkPolicyPeer, end: End, policyNamespace: string): boolean {
  const { ipBlock, namespaceSelector, podSelector = {} } = peer;
  if (ipBlock) {
    const hasAddress = (range: string) => isInNetwork(end.ip, range);
    return hasAddress(ipBlock.cidr) && !ipBlock.except?.some(hasAddress);
  }
  if (!end.pod) return false;
  const { namespace, labels } = end.pod.metadata!;
  const isInNamespace = namespaceSelector
    ? matchesLabelSelector(namespaceSelector, end.namespaceLabels)
    : namespace === policyNamespace;
  return isInNamespace && matchesLabelSelector(podSelector, labels);
}

/** A port always refers to the destination, so the destination defines what a name means. */
export function matchesPort(item: NetworkPolicyPort, connection: Connection): boolean {
  const { protocol = 'TCP', port, endPort } = item;
  if (protocol !== connection.protocol) return false;
  if (port === undefined) return true;
  if (typeof port === 'string') return hasNamedPort(port, connection);
  return port <= connection.port && connection.port <= (endPort ?? port);
}

function hasNamedPort(wanted: string, connection: Connection): boolean {
  const containers = connection.to.pod?.spec?.containers ?? [];
  return containers.some(({ ports }) =>
    ports?.some(
      ({ name, containerPort, protocol = 'TCP' }) =>
        name === wanted && containerPort === connection.port && protocol === connection.protocol,
    ),
  );
}

/** A connection must be allowed out of its source, and then into its destination. */
export function decide(policies: readonly NetworkPolicy[], connection: Connection): Verdict {
  if (connection.from.ip === connection.to.ip) return { allowed: true };
  for (const direction of ['Egress', 'Ingress'] as const) {
    const { pod } = direction === 'Egress' ? connection.from : connection.to;
    const isolating = policies.filter((policy) => pod && isolates(policy, pod, direction));
    if (isolating.length === 0) continue;
    if (isolating.some((policy) => allows(policy, connection, direction))) continue;
    const isolatedBy = isolating.map((policy) => policy.metadata!.name!);
    return { allowed: false, direction, isolatedBy };
  }
  return { allowed: true };
}

/** One rule is enough, but its peers and its ports must both match. */
function allows(policy: NetworkPolicy, connection: Connection, direction: Direction): boolean {
  const { ingress, egress } = policy.spec!;
  const matches = (end: End, peers?: NetworkPolicyPeer[], ports?: NetworkPolicyPort[]) =>
    isEmptyOrHas(peers, (peer) => matchesPeer(peer, end, policy.metadata!.namespace!)) &&
    isEmptyOrHas(ports, (item) => matchesPort(item, connection));
  return Boolean(
    direction === 'Egress'
      ? egress?.some((rule) => matches(connection.to, rule.to, rule.ports))
      : ingress?.some((rule) => matches(connection.from, rule.from, rule.ports)),
  );
}

/** In a rule, an empty array matches everything. */
function isEmptyOrHas<T>(list: readonly T[] | undefined, matches: (item: T) => boolean): boolean {
  return !list?.length || list.some(matches);
}
