import { walkChain } from './chain-walk.ts';
import { isLocal, type Packet, type PacketHost } from './packet.ts';
import { type PacketOutcome, type PacketPath, toOutcome } from './packet-path.ts';
import type { IptablesRules, IptablesTableName } from './rule.ts';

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
  const runHook = (paths: PacketPath[], [table, chain]: Hook): PacketPath[] =>
    paths.flatMap((path) => {
      if (path.verdict === 'DROP' || path.verdict === 'REJECT') return [path];
      const { verdict: _, ...undecided } = path;
      const { ended, returned } = walkChain(rules, host, table, chain, undecided);
      const policy = rules[table].get(chain)?.policy ?? 'ACCEPT';
      return [...ended, ...returned.map((each) => ({ ...each, verdict: policy }))];
    });
  const isFromNode = isLocal(packet.source, host);
  const state = { ...packet, mark: 0, redirected: false, masqueraded: false, remembered: [] };
  const initialPath = { probability: 1, packet: state, past: undefined };
  return runHook([initialPath], ['nat', isFromNode ? 'OUTPUT' : 'PREROUTING'])
    .flatMap((path) =>
      getHooksAfterDnat(isFromNode, isLocal(path.packet.destination, host)).reduce(runHook, [path]),
    )
    .map(toOutcome);
}

/**
 * Returns the chains that run after `nat` has set the destination. They depend on whether the node sent the packet and
 * whether it's the recipient.
 */
function getHooksAfterDnat(isFromNode: boolean, isToNode: boolean): Hook[] {
  if (!isToNode)
    return [
      ['filter', isFromNode ? 'OUTPUT' : 'FORWARD'],
      ['nat', 'POSTROUTING'],
    ];
  if (!isFromNode)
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
