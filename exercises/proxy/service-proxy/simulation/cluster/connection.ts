import type { Packet, Random } from 'course/kit';
import { msg, t } from '#simulation';
import { node, web } from './addresses.ts';
import type { WebPod } from './web-pods.ts';

/** The clients that connect to web. */
export const senders = {
  shop: { name: 'shop', address: '10.244.1.9', label: msg('the Pod shop on this node') },
  a: { name: 'a', address: '10.244.1.4', label: msg("web's own Pod a") },
  node: { name: msg('sender::node'), address: node.address, label: msg('the node itself') },
  outside: {
    name: msg('sender::outside'),
    address: '203.0.113.7',
    label: msg('a machine outside the cluster'),
  },
} as const;
export type Sender = keyof typeof senders;

/** The addresses that a client can connect to. */
export const destinations = {
  'cluster-ip': { address: web.clusterIP, port: web.port, label: msg('cluster IP') },
  'node-port': { address: node.address, port: web.nodePort, label: msg('node port') },
} as const;
export type Destination = keyof typeof destinations;

/** A client and the address that it connects to. */
export interface Route {
  readonly sender: Sender;
  readonly destination: Destination;
}

/** A numbered connection to web. */
export interface Connection extends Route {
  readonly number: number;
}

/** Returns the clients that can connect, which excludes Pods that are gone. */
export function availableSenders(pods: readonly WebPod[]): Sender[] {
  const gone = pods.filter(({ state }) => state === 'gone').map(({ name }) => name);
  return (Object.keys(senders) as Sender[]).filter((each) => !gone.includes(each));
}

/**
 * Creates a route. An external client always uses the node port, because it can't reach a cluster
 * IP.
 */
export function createRoute(sender: Sender, destination: Destination): Route {
  return { sender, destination: sender === 'outside' ? 'node-port' : destination };
}

export function randomRoute(random: Random, pods: readonly WebPod[]): Route {
  const candidates = availableSenders(pods);
  const destination = random.intn(3) === 0 ? 'node-port' : 'cluster-ip';
  return createRoute(candidates[random.intn(candidates.length)]!, destination);
}

/** Returns a connection's first packet, the only one that goes through the rules. */
export function firstPacket({ sender, destination }: Route): Packet {
  const { address, port } = destinations[destination];
  return { source: senders[sender].address, destination: address, port, protocol: 'tcp' };
}

/** Formats a destination, such as `10.96.0.7:80`. */
export function formatDestination(destination: Destination): string {
  const { address, port } = destinations[destination];
  return `${address}:${port}`;
}

export function describeConnection({ number, sender, destination }: Connection): string {
  const { label, address } = senders[sender];
  return t("Connection {number}: {sender} ({address}) connects to web's {kind}, {destination}.", {
    number,
    sender: t(label),
    address,
    kind: t(destinations[destination].label),
    destination: formatDestination(destination),
  });
}
