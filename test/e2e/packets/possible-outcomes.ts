import { type IptablesRules, type PacketHost, type PacketOutcome, tracePacket } from 'course/kit';
import { addresses, type Host, podGateway } from './network.ts';
import { podPort } from './services.ts';

const hosts = Object.keys(addresses) as Host[];

/**
 * A batch of connections from a host to an address. The first one is opened alone, before the rest.
 */
export interface Call {
  readonly from: Host;
  readonly to: string;
  readonly port: number;
  readonly times: number;
}

/**
 * A possible outcome of a connection, as the client reports it: `pod-1 saw 192.0.2.2`, `refused` or
 * `silence` (a timeout).
 */
export interface PossibleOutcome {
  readonly outcome: string;
  readonly probability: number;
  readonly remembered: readonly string[];
}

/** Returns the outcomes that the packet tracer allows for a call. */
export function getPossibleOutcomes(
  rules: IptablesRules,
  { from, to, port }: Call,
  recent: NonNullable<PacketHost['recent']> = {},
): PossibleOutcome[] {
  const packet = { source: addresses[from], destination: to, protocol: 'tcp', port } as const;
  const host = { addresses: [addresses.node, podGateway], recent };
  return tracePacket(rules, packet, host).map((traced) => ({
    outcome: formatOutcome(traced),
    probability: traced.probability,
    remembered: traced.remembered,
  }));
}

function formatOutcome({ verdict, destination, port, source, masqueraded }: PacketOutcome): string {
  if (verdict === 'REJECT') return 'refused';
  if (verdict === 'DROP') return 'silence';
  const host = hosts.find((each) => addresses[each] === destination);
  if (!host) return 'silence';
  if (!host.startsWith('pod-') || port !== podPort) return 'refused';
  // A host drops incoming packets that have its own address as the source.
  if (source === destination && !masqueraded) return 'silence';
  return `${host} saw ${masqueraded ? podGateway : source}`;
}

/**
 * Describes the first connection whose outcome the tracer doesn't allow, or returns undefined if
 * there is none.
 */
export function findUnexpectedOutcome(
  rules: IptablesRules,
  call: Call,
  outcomes: readonly string[],
): string | undefined {
  const recent: Record<string, Record<string, number>> = {};
  let possible = getPossibleOutcomes(rules, call);
  for (const [i, actual] of outcomes.entries()) {
    const match = possible.find((each) => each.outcome === actual);
    if (!match)
      return `connection ${i + 1}: ${actual}; the tracer allows ${possible.map((each) => each.outcome).join(', ')}`;
    if (match.remembered.length === 0) continue;
    for (const list of match.remembered) recent[list] = { [addresses[call.from]]: 0 };
    possible = getPossibleOutcomes(rules, call, recent);
  }
  return undefined;
}
