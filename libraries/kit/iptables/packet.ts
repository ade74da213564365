import { isInNetwork } from './network.ts';
import type { IptablesCondition, IptablesMatch } from './rule.ts';

/** The first packet of a connection. Later packets take the same path without going through the `nat` rules. */
export interface Packet {
  /**
   * An IPv4 address. If it's the node's own, the node is sending the packet. Otherwise, it's arriving from a local Pod or
   * elsewhere.
   */
  readonly source: string;
  readonly destination: string;
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  /** The destination port. */
  readonly port: number;
}

/** The node whose rules are being evaluated. */
export interface PacketHost {
  /** The node's own IPv4 addresses, not including its Pods'. 127.0.0.0/8 is always local. */
  readonly addresses: readonly string[];
  /** For `recent`: seconds since each source was last added, by list and then source. */
  readonly recent?: Readonly<Record<string, Readonly<Record<string, number>>>>;
}

/** A packet in transit, with the changes that rules have made to it so far. */
export interface PacketState extends Packet {
  readonly mark: number;
  /** Whether DNAT has rewritten its destination. */
  readonly redirected: boolean;
  /** Whether its source will become the node's address. */
  readonly masqueraded: boolean;
  /** The `recent` lists that its source has been added to. */
  readonly remembered: readonly string[];
}

export function isLocal(address: string, host: PacketHost): boolean {
  return host.addresses.includes(address) || isInNetwork(address, '127.0.0.0/8');
}

/** Returns the probability that the packet matches: 0 or 1, unless it's random. */
export function chanceOf(match: IptablesMatch, packet: PacketState, host: PacketHost): number {
  const chance = Number(evaluateCondition(match, packet, host));
  return match.not ? 1 - chance : chance;
}

function evaluateCondition(
  condition: IptablesCondition,
  packet: PacketState,
  host: PacketHost,
): boolean | number {
  switch (condition.kind) {
    case 'source':
      return isInNetwork(packet.source, condition.network);
    case 'destination':
      return isInNetwork(packet.destination, condition.network);
    case 'protocol':
      return packet.protocol === condition.protocol;
    case 'port':
      return packet.port === condition.port;
    case 'source-local':
      return isLocal(packet.source, host);
    case 'destination-local':
      return isLocal(packet.destination, host);
    case 'mark':
      return (packet.mark & condition.mask) >>> 0 === condition.value;
    case 'state':
      return (
        condition.states.includes('NEW') || (packet.redirected && condition.states.includes('DNAT'))
      );
    case 'random':
      return condition.probability;
    case 'recent': {
      const age = host.recent?.[condition.list]?.[packet.source] ?? Number.POSITIVE_INFINITY;
      return age < condition.seconds || packet.remembered.includes(condition.list);
    }
    case 'remember':
      return true;
  }
}
