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

/**
 * Returns whether `policy` isolates `pod` in this direction. An isolated Pod only gets the connections that a rule allows.
 * The kit's `matchesLabelSelector(selector, labels)` checks labels against a selector.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/api/networking/v1/types.go, NetworkPolicySpec.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/staging/src/k8s.io/api/networking/v1/types.go
 */
export function isolates(policy: NetworkPolicy, pod: Pod, direction: Direction): boolean {
  // TODO step 1, Isolation (rules 1 to 3).
  throw new NotImplemented('step 1: isolates');
}

/**
 * Returns whether an item in a rule's `from` or `to` matches this end. `policyNamespace` is the policy's namespace.
 * The kit's `isInNetwork('10.1.2.3', '10.0.0.0/8')` checks whether an address is in a range.
 *
 * Upstream: the same file, NetworkPolicyPeer and IPBlock.
 */
export function matchesPeer(peer: NetworkPolicyPeer, end: End, policyNamespace: string): boolean {
  // TODO step 2, Peers (rules 4 to 7).
  throw new NotImplemented('step 2: matchesPeer');
}

/**
 * Returns whether an item in a rule's `ports` matches this connection.
 *
 * Upstream: the same file, NetworkPolicyPort.
 */
export function matchesPort(item: NetworkPolicyPort, connection: Connection): boolean {
  // TODO step 3, Ports (rules 8 to 10).
  throw new NotImplemented('step 3: matchesPort');
}

/**
 * Allows or denies a new connection. `policies` comes from all namespaces, and each has a name and a namespace.
 *
 * Upstream: kubernetes v1.32, test/e2e/network/netpol/network_policy.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/test/e2e/network/netpol/network_policy.go
 */
export function decide(policies: readonly NetworkPolicy[], connection: Connection): Verdict {
  // TODO step 4, The verdict (rules 11 to 15).
  throw new NotImplemented('step 4: decide');
}
