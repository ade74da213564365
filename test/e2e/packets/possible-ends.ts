import { type IptablesRules, type PacketHost, type PacketOutcome, tracePacket } from 'course/kit';
import { addresses, type Host, podGateway } from './network.ts';
import { podPort } from './services.ts';

const hosts = Object.keys(addresses) as Host[];

/** Connections from somebody to an address: the first one alone, then the others. */
export interface Call {
  readonly from: Host;
  readonly to: string;
  readonly port: number;
  readonly times: number;
}

/** A way in which a connection can end, told as those who open it tell it: `pod-1 saw 192.0.2.2`, `refused`, `silence`. */
export interface PossibleEnd {
  readonly end: string;
  readonly probability: number;
  readonly remembered: readonly string[];
}

/** What the tracer allows. */
export function possibleEnds(
  rules: IptablesRules,
  { from, to, port }: Call,
  recent: NonNullable<PacketHost['recent']> = {},
): PossibleEnd[] {
  const packet = { source: addresses[from], destination: to, protocol: 'tcp', port } as const;
  const host = { addresses: [addresses.node, podGateway], recent };
  return tracePacket(rules, packet, host).map((outcome) => ({
    end: endOf(outcome),
    probability: outcome.probability,
    remembered: outcome.remembered,
  }));
}

function endOf({ verdict, destination, port, source, masqueraded }: PacketOutcome): string {
  if (verdict === 'REJECT') return 'refused';
  if (verdict === 'DROP') return 'silence';
  const host = hosts.find((each) => addresses[each] === destination);
  if (!host) return 'silence';
  if (!host.startsWith('pod-') || port !== podPort) return 'refused';
  // Whoever gets a packet from its own address throws it away.
  if (source === destination && !masqueraded) return 'silence';
  return `${host} saw ${masqueraded ? podGateway : source}`;
}

/** The first connection that ended in a way that the tracer does not allow, in words. */
export function surpriseIn(
  rules: IptablesRules,
  call: Call,
  ends: readonly string[],
): string | undefined {
  const recent: Record<string, Record<string, number>> = {};
  let possible = possibleEnds(rules, call);
  for (const [i, end] of ends.entries()) {
    const met = possible.find((each) => each.end === end);
    if (!met)
      return `connection ${i + 1}: ${end}; the tracer allows ${possible.map((each) => each.end).join(', ')}`;
    if (met.remembered.length === 0) continue;
    for (const list of met.remembered) recent[list] = { [addresses[call.from]]: 0 };
    possible = possibleEnds(rules, call, recent);
  }
  return undefined;
}
