import {
  type IptablesRules,
  type PacketHost,
  type PacketOutcome,
  type ServicePortInfo,
  tellOutcome,
  tellOutcomes,
  tellStep,
  tracePacket,
} from 'course/kit';
import { attachTrace } from '#suite';

/** The node `n1` and its cluster, whose network is none of the sizes that people guess. */
export const node = { name: 'n1', clusterCIDR: '10.180.0.0/14' };
export const host: PacketHost = { addresses: ['192.168.0.2'] };

/** Who sends packets: a Pod beside the endpoints, the node, and a machine that is no Pod, though its address begins like theirs. */
export const senders = { pod: '10.182.0.9', node: '192.168.0.2', outside: '10.0.0.2' };
export type Sender = keyof typeof senders;

/** A port with only a cluster IP. */
export const port: ServicePortInfo = {
  name: 'ns1/svc1:p80',
  protocol: 'tcp',
  clusterIP: '172.30.0.41',
  port: 80,
  externalIPs: [],
  internalPolicy: 'Cluster',
  externalPolicy: 'Cluster',
};

/** The chains of `port`, and of its endpoint 10.180.0.1:80, as kube-proxy names them. */
export const chains = {
  svc: 'KUBE-SVC-XPGD46QRK7WJZT7O',
  svl: 'KUBE-SVL-XPGD46QRK7WJZT7O',
  ext: 'KUBE-EXT-XPGD46QRK7WJZT7O',
  sep: 'KUBE-SEP-SXIVWICOYRO3J4NJ',
};

/** Addresses that stand for a chain in a test without endpoints: what ends there is told as `to SVC`. */
export const standIns = { SVC: '10.180.9.1:80', SVL: '10.180.9.2:80' };

/** Rules that a packet can meet, or why there are none. */
export type Restored = IptablesRules | string;

/** From a Pod to the cluster IP of `port`, unless told otherwise. */
export interface Way {
  readonly from?: Sender;
  readonly to?: string;
  readonly protocol?: ServicePortInfo['protocol'];
  readonly host?: PacketHost;
}

/** Every way that one packet can take; none without rules. */
export function waysOf(rules: Restored, way: Way = {}, source = senders[way.from ?? 'pod']) {
  const [destination = '', number] = (way.to ?? '172.30.0.41:80').split(':');
  const packet = { source, destination, port: Number(number), protocol: way.protocol ?? 'tcp' };
  return typeof rules === 'string' ? [] : tracePacket(rules, packet, way.host ?? host);
}

/** One packet: the rules that it met, its ways, and where they end in words. */
export interface Sent {
  readonly rules: Restored;
  readonly ways: readonly PacketOutcome[];
  readonly ends: readonly string[];
}

/** Sends one packet. */
export function send(rules: Restored, way?: Way, source?: string): Sent {
  const ways = waysOf(rules, way, source);
  return { rules, ways, ends: told(rules, ways) };
}

/** Has the trace of a failure tell the ways of these packets. */
export function traceWays(...sent: readonly Sent[]): void {
  const rules = sent[0]?.rules;
  attachTrace(() =>
    typeof rules === 'string' ? [rules] : sent.flatMap(({ ways }) => ways.flatMap(walkOf)),
  );
}

/** Where one packet can end, however often. */
export function possibleEndsOf(rules: Restored, way?: Way, source?: string): string[] {
  const sent = send(rules, way, source);
  traceWays(sent);
  return sent.ends.map((end) => end.replace(/^[\d.]+% /, '')).sort();
}

/** The same end for all three. */
export function all(...ends: string[]): Record<Sender, string[]> {
  return { pod: ends, node: ends, outside: ends };
}

function told(rules: Restored, ways: readonly PacketOutcome[]): string[] {
  if (typeof rules === 'string') return [rules];
  return tellOutcomes(evened(ways)).map(named);
}

function named(end: string): string {
  return end.replace(standIns.SVC, 'SVC').replace(standIns.SVL, 'SVL');
}

/** Rule 4 asks for equal shares to a tenth of a percent: those that are have no other digits. */
function evened(ways: readonly PacketOutcome[]): readonly PacketOutcome[] {
  const shares = new Map<string, number>();
  for (const way of ways) {
    const end = tellOutcome(way);
    shares.set(end, (shares.get(end) ?? 0) + way.probability);
  }
  const even = 1 / shares.size;
  if ([...shares.values()].some((share) => Math.abs(share - even) > 0.001)) return ways;
  const ends = new Map(ways.map((way) => [tellOutcome(way), way]));
  return [...ends.values()].map((way) => ({ ...way, probability: even }));
}

/** The rules that were carried out on one way. */
function walkOf(way: PacketOutcome): string[] {
  const carriedOut = way.steps.filter(({ unmet }) => unmet === undefined);
  return [
    `Result for a packet from ${way.source}: ${named(tellOutcome(way))}.`,
    ...carriedOut.map(tellStep),
  ];
}
