import {
  isInNetwork,
  matchesLabelSelector,
  type NetworkPolicy,
  type NetworkPolicyPeer,
  type NetworkPolicyPort,
  NotImplemented,
  type Pod,
  type StringMap,
} from 'course/kit';

/** Ingress is what comes into a Pod, and Egress is what leaves it. */
export type Direction = 'Ingress' | 'Egress';

/** One end of a connection: a Pod, or only an address. */
export interface End {
  /** An IPv4 address, such as `10.244.1.7`. */
  readonly ip: string;
  /** Missing if no Pod has this address. A Pod always has `metadata.namespace`. */
  readonly pod?: Pod;
  /** The labels of the Pod's namespace. */
  readonly namespaceLabels?: StringMap;
}

/** A new connection. If the client called a Service, `to` and `port` are already those of the chosen Pod. */
export interface Connection {
  readonly from: End;
  readonly to: End;
  /** `TCP`, `UDP` or `SCTP`. */
  readonly protocol: string;
  /** The port at `to`. */
  readonly port: number;
}

/** What happens to a connection. */
export type Verdict =
  | { readonly allowed: true }
  | {
      readonly allowed: false;
      /** Egress if it cannot leave `from`, and Ingress if it cannot enter `to`. */
      readonly direction: Direction;
      /** The names of the policies that isolate that Pod in this direction. */
      readonly isolatedBy: readonly string[];
    };

/**
 * Does `policy` isolate `pod` in this direction? An isolated Pod has only the connections that a rule allows.
 * `matchesLabelSelector(selector, labels)` of the kit compares a selector with labels.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/api/networking/v1/types.go, NetworkPolicySpec.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/staging/src/k8s.io/api/networking/v1/types.go
 */
export function isolates(policy: NetworkPolicy, pod: Pod, direction: Direction): boolean {
  // TODO step 1, Isolation (rules 1 to 3).
  throw new NotImplemented('step 1: isolates');
}

/**
 * Does one item of a rule's `from` or `to` match this end? `policyNamespace` is the namespace of the rule's policy.
 * `isInNetwork('10.1.2.3', '10.0.0.0/8')` of the kit says whether an address is in a range.
 *
 * Upstream: the same file, NetworkPolicyPeer and IPBlock.
 */
export function matchesPeer(peer: NetworkPolicyPeer, end: End, policyNamespace: string): boolean {
  // TODO step 2, Peers (rules 4 to 7).
  throw new NotImplemented('step 2: matchesPeer');
}

/**
 * Does one item of a rule's `ports` match this connection?
 *
 * Upstream: the same file, NetworkPolicyPort.
 */
export function matchesPort(item: NetworkPolicyPort, connection: Connection): boolean {
  // TODO step 3, Ports (rules 8 to 10).
  throw new NotImplemented('step 3: matchesPort');
}

/**
 * Decides about a new connection. `policies` are those of all namespaces, and each has a name and a namespace.
 *
 * Upstream: kubernetes v1.32, test/e2e/network/netpol/network_policy.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/test/e2e/network/netpol/network_policy.go
 */
export function decide(policies: readonly NetworkPolicy[], connection: Connection): Verdict {
  // TODO step 4, The verdict (rules 11 to 15).
  throw new NotImplemented('step 4: decide');
}
