import { chanceOf, type PacketHost } from './packet.ts';
import { addStep, type PacketPath } from './packet-path.ts';
import type { IptablesRule, IptablesRules, IptablesTableName, IptablesTarget } from './rule.ts';

/** The results of walking a chain. Random rules split a traveller into several. */
interface Ways {
  /** Those that reached a verdict. */
  readonly ended: PacketPath[];
  /** Those that return to the calling chain. */
  readonly back: PacketPath[];
}

/** Sends a traveller through a chain and every chain it jumps to. */
export function walkChain(
  rules: IptablesRules,
  host: PacketHost,
  table: IptablesTableName,
  chain: string,
  traveller: PacketPath,
): Ways {
  const ended: PacketPath[] = [];
  const back: PacketPath[] = [];
  let going = [traveller];
  for (const rule of rules[table].get(chain)?.rules ?? []) {
    if (going.length === 0) break;
    const asked = going;
    going = [];
    for (const one of asked) {
      const { hit, missed } = meet(one, { table, chain, rule }, host);
      going.push(...missed);
      if (hit && rule.target?.kind === 'jump') {
        const ways = walkChain(rules, host, table, rule.target.chain, hit);
        ended.push(...ways.ended);
        going.push(...ways.back);
      } else if (hit && rule.target?.kind === 'RETURN') back.push(hit);
      else if (hit) {
        const done = carryOut(hit, rule.target);
        (done.verdict ? ended : going).push(done);
      }
    }
  }
  return { ended, back: [...back, ...going] };
}

/** Tests a traveller against a rule. It matches, misses or, with a random condition, does both. */
function meet(
  one: PacketPath,
  step: { table: IptablesTableName; chain: string; rule: IptablesRule },
  host: PacketHost,
): { hit?: PacketPath; missed: PacketPath[] } {
  const missed: PacketPath[] = [];
  let going = one;
  for (const match of step.rule.matches) {
    const chance = chanceOf(match, going.packet, host);
    if (chance < 1) missed.push(addStep(going, { ...step, unmet: match.text }, 1 - chance));
    if (chance === 0) return { missed };
    going = { ...going, probability: going.probability * chance };
    // The source stays on the list even if a later condition fails.
    if (match.kind === 'remember') going = rememberList(going, match.list);
  }
  return { hit: addStep(going, step, 1), missed };
}

function rememberList(one: PacketPath, list: string): PacketPath {
  const { packet } = one;
  return { ...one, packet: { ...packet, remembered: [...packet.remembered, list] } };
}

function carryOut(one: PacketPath, target: IptablesTarget | undefined): PacketPath {
  const { packet } = one;
  switch (target?.kind) {
    case 'MARK': {
      const mark = ((packet.mark & ~target.mask) ^ target.value) >>> 0;
      return { ...one, packet: { ...packet, mark } };
    }
    case 'MASQUERADE':
      return { ...one, packet: { ...packet, masqueraded: true }, verdict: 'ACCEPT' };
    case 'DNAT': {
      const { address: destination, port = packet.port } = target;
      const redirected = { ...packet, destination, port, redirected: true };
      return { ...one, packet: redirected, verdict: 'ACCEPT' };
    }
    case 'ACCEPT':
    case 'DROP':
    case 'REJECT':
      return { ...one, verdict: target.kind };
    default:
      return one;
  }
}
