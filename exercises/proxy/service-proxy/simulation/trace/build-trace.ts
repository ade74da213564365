import type { IptablesRules, PacketOutcome, PacketStep } from 'course/kit';
import { describeRule } from './describe-rule.ts';
import { describeTable } from './describe-table.ts';
import type { TraceEntry } from './trace-entry.ts';

/**
 * Builds a packet's trace, skipping rules that don't apply. It has one entry per rule until the
 * destination is chosen, then one per table.
 */
export function buildTrace(rules: IptablesRules, { steps }: PacketOutcome): TraceEntry[] {
  const [natSteps = [], ...laterTables] = groupByTable(steps);
  return [
    ...natSteps.flatMap((step) => describeRule(rules, step) ?? []),
    ...laterTables.map((each) => describeTable(each)),
  ];
}

/** Groups consecutive steps that belong to the same table. */
function groupByTable(steps: readonly PacketStep[]): PacketStep[][] {
  const tables: PacketStep[][] = [];
  for (const step of steps) {
    const last = tables.at(-1);
    if (last?.[0]?.table === step.table) last.push(step);
    else tables.push([step]);
  }
  return tables;
}
