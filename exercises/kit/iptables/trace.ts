import { walkChain } from './chain-walk.ts';
import { isLocal, type Packet, type PacketHost } from './packet.ts';
import type { IptablesRules, IptablesTableName } from './rule.ts';
import { outcomeOf, type PacketOutcome, type Traveller } from './traveller.ts';

type Hook = readonly [table: IptablesTableName, chain: string];

/**
 * Returns every possible outcome for the first packet of a connection, with its probability. The result is deterministic.
 * Like the kernel, it consults `nat` for the destination, then `filter` for permission, then `nat` again for the source.
 */
export function tracePacket(
  rules: IptablesRules,
  packet: Packet,
  host: PacketHost,
): PacketOutcome[] {
  const ask = (travellers: Traveller[], [table, chain]: Hook): Traveller[] =>
    travellers.flatMap((one) => {
      if (one.verdict === 'DROP' || one.verdict === 'REJECT') return [one];
      const { verdict: _, ...going } = one;
      const { ended, back } = walkChain(rules, host, table, chain, going);
      const policy = rules[table].get(chain)?.policy ?? 'ACCEPT';
      return [...ended, ...back.map((each) => ({ ...each, verdict: policy }))];
    });
  const sent = isLocal(packet.source, host);
  const state = { ...packet, mark: 0, redirected: false, masqueraded: false, remembered: [] };
  const begun = { probability: 1, packet: state, past: undefined };
  return ask([begun], ['nat', sent ? 'OUTPUT' : 'PREROUTING'])
    .flatMap((one) => laterHooks(sent, isLocal(one.packet.destination, host)).reduce(ask, [one]))
    .map(outcomeOf);
}

/**
 * Returns the chains that run after `nat` has set the destination. They depend on whether the node sent the packet and
 * whether it's the recipient.
 */
function laterHooks(sent: boolean, arrives: boolean): Hook[] {
  if (!arrives)
    return [
      ['filter', sent ? 'OUTPUT' : 'FORWARD'],
      ['nat', 'POSTROUTING'],
    ];
  if (!sent)
    return [
      ['filter', 'INPUT'],
      ['nat', 'INPUT'],
    ];
  return [
    ['filter', 'OUTPUT'],
    ['nat', 'POSTROUTING'],
    ['filter', 'INPUT'],
  ];
}
