import type { PacketStep } from 'course/kit';
import { node } from '../cluster/addresses.ts';
import { conditionWords } from './rule-words.ts';
import type { TraceEntry } from './trace-entry.ts';

/** All rules of a table that the packet met when its destination was settled, told in one go. */
export function tablePassage(steps: readonly PacketStep[]): TraceEntry {
  const { table, chain } = steps[0]!;
  const acts = steps.filter(({ unmet, rule }) => unmet === undefined && rule.target);
  const refusal = acts.find(({ rule }) => /^(REJECT|DROP)$/.test(rule.target!.kind));
  if (refusal) return tellRefusal(refusal);
  const passage = { outcome: 'fits', place: `${table} ${chain}` } as const;
  if (table === 'filter')
    return {
      ...passage,
      condition: 'no rule blocks it',
      effect: 'allowed',
      sentence: 'The filter table lets the packet through.',
    };
  if (!acts.some(({ rule }) => rule.target!.kind === 'MASQUERADE'))
    return {
      ...passage,
      condition: 'not marked',
      effect: 'source kept',
      sentence: `${chain}: the packet is not marked, so it keeps its source.`,
    };
  return {
    ...passage,
    condition: 'marked',
    effect: `from ${node.address}`,
    sentence: `${chain}: the packet is marked, so its source becomes ${node.address}, the node's own address. The reply will return through this node.`,
  };
}

function tellRefusal({ table, chain, rule }: PacketStep): TraceEntry {
  const [condition, effect] = [conditionWords(rule), rule.target!.kind];
  return {
    outcome: 'ends',
    place: `${table} ${chain}`,
    condition,
    effect,
    sentence: `In the ${table} table, a rule in ${chain} matches: ${condition}. The target is ${effect}.`,
  };
}
