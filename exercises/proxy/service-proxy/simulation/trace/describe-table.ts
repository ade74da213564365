import type { PacketStep } from 'course/kit';
import { t } from '#simulation';
import { node } from '../cluster/addresses.ts';
import { formatConditions } from './format-rule.ts';
import type { TraceEntry } from './trace-entry.ts';

/**
 * Summarizes a table's rules in one entry. Used for the tables after the packet's destination has
 * been chosen.
 */
export function describeTable(steps: readonly PacketStep[]): TraceEntry {
  const { table, chain } = steps[0]!;
  const applied = steps.filter(({ unmet, rule }) => unmet === undefined && rule.target);
  const blocking = applied.find(({ rule }) => /^(REJECT|DROP)$/.test(rule.target!.kind));
  if (blocking) return describeBlockingRule(blocking);
  const entry = { outcome: 'fits', location: `${table} ${chain}` } as const;
  if (table === 'filter')
    return {
      ...entry,
      condition: t('no rule blocks it'),
      effect: t('packet::allowed'),
      sentence: t('The filter table lets the packet through.'),
    };
  if (!applied.some(({ rule }) => rule.target!.kind === 'MASQUERADE'))
    return {
      ...entry,
      condition: t('not marked'),
      effect: t('source kept'),
      sentence: t('{chain}: the packet is not marked, so it keeps its source.', { chain }),
    };
  return {
    ...entry,
    condition: t('packet::marked'),
    effect: t('packet::from {address}', { address: node.address }),
    sentence: t(
      "{chain}: the packet is marked, so its source becomes {address}, the node's own address. The reply will return through this node.",
      { chain, address: node.address },
    ),
  };
}

function describeBlockingRule({ table, chain, rule }: PacketStep): TraceEntry {
  const condition = formatConditions(rule);
  const effect = rule.target!.kind;
  return {
    outcome: 'ends',
    location: `${table} ${chain}`,
    condition,
    effect,
    sentence: t(
      'In the {table} table, a rule in {chain} matches: {condition}. The target is {effect}.',
      { table, chain, condition, effect },
    ),
  };
}
