import type { Packet, Random } from 'course/kit';
import { node, web } from './addresses.ts';
import type { WebPod } from './web-pods.ts';

/** Who calls web. */
export const senders = {
  shop: { address: '10.244.1.9', words: 'the Pod shop on this node' },
  a: { address: '10.244.1.4', words: "web's own Pod a" },
  node: { address: node.address, words: 'the node itself' },
  outside: { address: '203.0.113.7', words: 'a machine outside the cluster' },
} as const;
export type Sender = keyof typeof senders;

/** By which address. */
export const destinations = {
  'cluster-ip': { address: web.clusterIP, port: web.port, words: 'cluster IP' },
  'node-port': { address: node.address, port: web.nodePort, words: 'node port' },
} as const;
export type Destination = keyof typeof destinations;

/** Who calls, and by which address. */
export interface Call {
  readonly sender: Sender;
  readonly destination: Destination;
}

/** One connection to web. */
export interface Connection extends Call {
  readonly number: number;
}

/** Who can call: a Pod that is gone cannot. */
export function callers(pods: readonly WebPod[]): Sender[] {
  const gone = pods.filter(({ state }) => state === 'gone').map(({ name }) => name);
  return (Object.keys(senders) as Sender[]).filter((each) => !gone.includes(each));
}

/** From outside, no route leads to a cluster IP. */
export function callOf(sender: Sender, destination: Destination): Call {
  return { sender, destination: sender === 'outside' ? 'node-port' : destination };
}

export function drawCall(random: Random, pods: readonly WebPod[]): Call {
  const able = callers(pods);
  const destination = random.intn(3) === 0 ? 'node-port' : 'cluster-ip';
  return callOf(able[random.intn(able.length)]!, destination);
}

/** Its first packet, the only one that asks the rules. */
export function packetOf({ sender, destination }: Call): Packet {
  const { address, port } = destinations[destination];
  return { source: senders[sender].address, destination: address, port, protocol: 'tcp' };
}

/** `10.96.0.7:80` */
export function addressOf(destination: Destination): string {
  const { address, port } = destinations[destination];
  return `${address}:${port}`;
}

export function connectionSentence({ number, sender, destination }: Connection): string {
  const { words, address } = senders[sender];
  return `Connection ${number}: ${words} (${address}) connects to web's ${destinations[destination].words}, ${addressOf(destination)}.`;
}
