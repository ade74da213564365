import { chanceOf, type PacketHost } from './packet.ts';
import { addStep, type PacketPath } from './packet-path.ts';
import type { IptablesRule, IptablesRules, IptablesTableName, IptablesTarget } from './rule.ts';

/** The results of walking a chain. Random rules split a path into several. */
interface WalkResult {
  /** Paths that reached a verdict. */
  readonly ended: PacketPath[];
  /** Paths that return to the calling chain. */
  readonly returned: PacketPath[];
}

/** Extends a packet's path through a chain and every chain it jumps to. */
export function walkChain(
  rules: IptablesRules,
  host: PacketHost,
  table: IptablesTableName,
  chain: string,
  start: PacketPath,
): WalkResult {
  const ended: PacketPath[] = [];
  const returned: PacketPath[] = [];
  let active = [start];
  for (const rule of rules[table].get(chain)?.rules ?? []) {
    if (active.length === 0) break;
    const incoming = active;
    active = [];
    for (const path of incoming) {
      const { hit, missed } = matchRule(path, { table, chain, rule }, host);
      active.push(...missed);
      if (hit && rule.target?.kind === 'jump') {
        const result = walkChain(rules, host, table, rule.target.chain, hit);
        ended.push(...result.ended);
        active.push(...result.returned);
      } else if (hit && rule.target?.kind === 'RETURN') returned.push(hit);
      else if (hit) {
        const next = applyTarget(hit, rule.target);
        (next.verdict ? ended : active).push(next);
      }
    }
  }
  return { ended, returned: [...returned, ...active] };
}

/** Tests a packet against a rule. It matches, misses or, with a random condition, does both. */
function matchRule(
  path: PacketPath,
  step: { table: IptablesTableName; chain: string; rule: IptablesRule },
  host: PacketHost,
): { hit?: PacketPath; missed: PacketPath[] } {
  const missed: PacketPath[] = [];
  let current = path;
  for (const match of step.rule.matches) {
    const chance = chanceOf(match, current.packet, host);
    if (chance < 1) missed.push(addStep(current, { ...step, unmet: match.text }, 1 - chance));
    if (chance === 0) return { missed };
    current = { ...current, probability: current.probability * chance };
    // The source stays on the list even if a later condition fails.
    if (match.kind === 'remember') current = addToRecentList(current, match.list);
  }
  return { hit: addStep(current, step, 1), missed };
}

function addToRecentList(path: PacketPath, list: string): PacketPath {
  const { packet } = path;
  return { ...path, packet: { ...packet, remembered: [...packet.remembered, list] } };
}

function applyTarget(path: PacketPath, target: IptablesTarget | undefined): PacketPath {
  const { packet } = path;
  switch (target?.kind) {
    case 'MARK': {
      const mark = ((packet.mark & ~target.mask) ^ target.value) >>> 0;
      return { ...path, packet: { ...packet, mark } };
    }
    case 'MASQUERADE':
      return { ...path, packet: { ...packet, masqueraded: true }, verdict: 'ACCEPT' };
    case 'DNAT': {
      const { address: destination, port = packet.port } = target;
      const redirected = { ...packet, destination, port, redirected: true };
      return { ...path, packet: redirected, verdict: 'ACCEPT' };
    }
    case 'ACCEPT':
    case 'DROP':
    case 'REJECT':
      return { ...path, verdict: target.kind };
    default:
      return path;
  }
}
