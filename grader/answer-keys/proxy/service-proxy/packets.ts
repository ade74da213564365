// Sends simulated packets through the learner's iptables rules. Rules can choose at random, so a
// packet has several possible paths, each with a probability. Paths are summarized as outcomes such
// as `50% to 10.180.0.1:80, masqueraded`.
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

/** The node `n1`. The cluster CIDR has an unusual size, so that a hard-coded guess fails. */
export const node = { name: 'n1', clusterCIDR: '10.180.0.0/14' };
export const host: PacketHost = { addresses: ['192.168.0.2'] };

/**
 * Source addresses: a Pod that isn't an endpoint, the node, and an external host whose address
 * looks similar to a Pod's.
 */
export const senders = { pod: '10.182.0.9', node: '192.168.0.2', outside: '10.0.0.2' };
export type Sender = keyof typeof senders;

/** A Service port that has only a cluster IP. */
export const port: ServicePortInfo = {
  name: 'ns1/svc1:p80',
  protocol: 'tcp',
  clusterIP: '172.30.0.41',
  port: 80,
  externalIPs: [],
  internalPolicy: 'Cluster',
  externalPolicy: 'Cluster',
};

/**
 * kube-proxy's chain names for `port`: `svc` balances over all endpoints, `svl` over this node's,
 * `ext` handles external traffic, and `sep` leads to the endpoint 10.180.0.1:80.
 */
export const chains = {
  svc: 'KUBE-SVC-XPGD46QRK7WJZT7O',
  svl: 'KUBE-SVL-XPGD46QRK7WJZT7O',
  ext: 'KUBE-EXT-XPGD46QRK7WJZT7O',
  sep: 'KUBE-SEP-SXIVWICOYRO3J4NJ',
};

/**
 * Placeholder addresses for chains in tests without endpoints. A packet that ends up at one is
 * reported as, for example, `to SVC`.
 */
export const chainPlaceholders = { SVC: '10.180.9.1:80', SVL: '10.180.9.2:80' };

/** Parsed iptables rules, or the error message if they were rejected. */
export type RestoreResult = IptablesRules | string;

const clusterAddress = `${port.clusterIP}:${port.port}`;
const senderNames = { pod: 'a Pod', node: 'the node', outside: 'outside' } as const;

/** By default, a packet goes from a Pod to the cluster IP of `port`. */
export interface PacketOptions {
  readonly from?: Sender;
  readonly to?: string;
  readonly protocol?: ServicePortInfo['protocol'];
  readonly host?: PacketHost;
}

/** Returns every path that a packet can take, or none if the rules were rejected. */
export function tracePaths(
  rules: RestoreResult,
  options: PacketOptions = {},
  source = senders[options.from ?? 'pod'],
) {
  const [destination = '', portText] = (options.to ?? clusterAddress).split(':');
  const packet = {
    source,
    destination,
    port: Number(portText),
    protocol: options.protocol ?? 'tcp',
  };
  return typeof rules === 'string' ? [] : tracePacket(rules, packet, options.host ?? host);
}

/**
 * The result of sending a packet: the rules, its possible paths, and a description of each outcome.
 */
export interface SentPacket {
  /** Such as `TCP from a Pod (10.182.0.9) to 172.30.0.41:80`. */
  readonly description: string;
  readonly rules: RestoreResult;
  readonly paths: readonly PacketOutcome[];
  readonly outcomes: readonly string[];
  /** Sends the same packet through other rules. */
  readonly resend: (rules: IptablesRules) => SentPacket;
}

/** Sends a simulated packet through the rules. */
export function send(rules: RestoreResult, options?: PacketOptions, source?: string): SentPacket {
  const paths = tracePaths(rules, options, source);
  const { from = 'pod', to = clusterAddress, protocol = 'tcp' } = options ?? {};
  const description = `${protocol.toUpperCase()} from ${senderNames[from]} (${source ?? senders[from]}) to ${to}`;
  const resend = (others: IptablesRules) => send(others, options, source);
  return { description, rules, paths, outcomes: describeOutcomes(rules, paths), resend };
}

/** Attaches the paths of these packets to the failure trace. */
export function attachPaths(...sent: readonly SentPacket[]): void {
  const rules = sent[0]?.rules;
  attachTrace(() =>
    typeof rules === 'string' ? [rules] : sent.flatMap(({ paths }) => paths.flatMap(formatPath)),
  );
}

/** Returns the possible outcomes for a packet, without their probabilities. */
export function possibleOutcomes(
  rules: RestoreResult,
  options?: PacketOptions,
  source?: string,
): string[] {
  const sent = send(rules, options, source);
  attachPaths(sent);
  return sent.outcomes.map((outcome) => outcome.replace(/^[\d.]+% /, '')).sort();
}

/** Returns the same expected outcomes for all three senders. */
export function forAllSenders(...outcomes: string[]): Record<Sender, string[]> {
  return { pod: outcomes, node: outcomes, outside: outcomes };
}

function describeOutcomes(rules: RestoreResult, paths: readonly PacketOutcome[]): string[] {
  if (typeof rules === 'string') return [rules];
  return tellOutcomes(roundEqualShares(paths)).map(replacePlaceholders);
}

function replacePlaceholders(outcome: string): string {
  return outcome.replace(chainPlaceholders.SVC, 'SVC').replace(chainPlaceholders.SVL, 'SVL');
}

/**
 * Rule 4 of the brief requires equal shares to within 0.1%, so shares within that tolerance are
 * rounded to exactly equal.
 */
function roundEqualShares(paths: readonly PacketOutcome[]): readonly PacketOutcome[] {
  const shares = new Map<string, number>();
  for (const path of paths) {
    const outcome = tellOutcome(path);
    shares.set(outcome, (shares.get(outcome) ?? 0) + path.probability);
  }
  const equalShare = 1 / shares.size;
  if ([...shares.values()].some((share) => Math.abs(share - equalShare) > 0.001)) return paths;
  const pathByOutcome = new Map(paths.map((path) => [tellOutcome(path), path]));
  return [...pathByOutcome.values()].map((path) => ({ ...path, probability: equalShare }));
}

/** Formats the outcome of one path and the rules that matched along it. */
function formatPath(path: PacketOutcome): string[] {
  const matched = path.steps.filter(({ unmet }) => unmet === undefined);
  return [
    `Result for a packet from ${path.source}: ${replacePlaceholders(tellOutcome(path))}.`,
    ...matched.map(tellStep),
  ];
}
