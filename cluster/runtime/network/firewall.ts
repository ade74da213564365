import type {
  Destination,
  Peer,
  PolicyQuery,
  PolicyQueryResult,
} from '../../kubernetes/components/network-policy/query.ts';
import { findIsolation } from '../isolation/find-isolation.ts';
import type { PeerPort } from '../shim/messages.ts';
import { DroppedError } from './dropped-error.ts';
import { formatPeerPort } from './format-peer-port.ts';
import type { NetworkPod } from './network-types.ts';

/**
 * Returns true if NetworkPolicies are enforced on this host. Pods without their own network can
 * bypass the firewall.
 */
export function enforcesNetworkPolicies(): boolean {
  return findIsolation().isAvailable;
}

/** How policies see the user's programs and the Ingress router: as a client outside the cluster. */
export const hostClient: Peer = { ip: '127.0.0.1' };

/** A port that Pods can connect to, and its actual destination. */
export interface Route {
  readonly peer: PeerPort;
  readonly to: Destination;
}

/**
 * Drops connections that the network plugin denies. While disabled, it doesn't query the plugin.
 */
export class Firewall {
  /** True while the cluster has at least one NetworkPolicy. */
  isEnabled = false;
  readonly #queryPlugin: (query: PolicyQuery) => Promise<PolicyQueryResult>;
  /** The blocked `address:port` pairs of each Pod, by UID. */
  #dropped = new Map<string, readonly string[]>();

  constructor(queryPlugin: (query: PolicyQuery) => Promise<PolicyQueryResult>) {
    this.#queryPlugin = queryPlugin;
  }

  /**
   * Rejects with DroppedError if a new connection is denied or the plugin fails. Connections
   * without `from` come from the cluster itself and are always allowed.
   */
  async admit(from: Peer | undefined, to: Destination): Promise<void> {
    if (!this.isEnabled || !from) return;
    const denied = await this.#queryPlugin({ from: [from], to: [to] }).catch(() => null);
    if (denied?.[0]?.length !== 0)
      throw new DroppedError(`${from.ip} cannot connect to ${to.ip}:${to.port}`);
  }

  /**
   * Precomputes which peers each Pod is blocked from. Returns the UIDs of the Pods whose result
   * changed.
   */
  async forecast(pods: readonly NetworkPod[], routes: readonly Route[]): Promise<string[]> {
    const query = {
      from: pods.map(toPolicyPeer),
      to: routes.map(({ to }) => to),
      isForecast: true,
    };
    const denied = this.isEnabled ? await this.#queryPlugin(query).catch(() => null) : [];
    if (!denied) return [];
    const previous = this.#dropped;
    const formatPeers = (indexes: readonly number[] = []) =>
      indexes.map((index) => formatPeerPort(routes[index]!.peer));
    this.#dropped = new Map(pods.map(({ uid }, index) => [uid, formatPeers(denied[index])]));
    return [...this.#dropped]
      .filter(([uid, names]) => names.join() !== (previous.get(uid) ?? []).join())
      .map(([uid]) => uid);
  }

  /** Returns a Pod's peers, with `isDropped` set on those that the last forecast denied. */
  markDropped(uid: string, peers: readonly PeerPort[]): readonly PeerPort[] {
    const names = new Set(this.#dropped.get(uid));
    if (names.size === 0) return peers;
    return peers.map((peer) =>
      !peer.protocol && names.has(formatPeerPort(peer)) ? { ...peer, isDropped: true } : peer,
    );
  }
}

/**
 * Describes a Pod for policy evaluation. A Pod on the host network appears only as its node's IP.
 */
export function toPolicyPeer({ address, node = '', namespace, name }: NetworkPod): Peer {
  return address ? { ip: address, pod: { namespace, name } } : { ip: node };
}

/**
 * Describes a port for policy evaluation. Without `pod`, the address belongs to a Service or a
 * node.
 */
export function toPolicyDestination(
  { address, port, protocol }: PeerPort,
  pod?: NetworkPod,
): Destination {
  return {
    ...(pod ? toPolicyPeer(pod) : { ip: address }),
    port,
    protocol: protocol ? 'UDP' : 'TCP',
  };
}
