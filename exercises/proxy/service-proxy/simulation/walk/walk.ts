import type { IptablesRules, PacketOutcome, PacketStep } from 'course/kit';
import { describeRule } from './describe-rule.ts';
import { tablePassage } from './table-passage.ts';
import type { TraceEntry } from './trace-entry.ts';

/** What a packet goes through, without the rules that do not fit it: rule by rule until its destination is chosen, then table by table. */
export function walkOf(rules: IptablesRules, { steps }: PacketOutcome): TraceEntry[] {
  const [choosing = [], ...later] = byTable(steps);
  return [
    ...choosing.flatMap((step) => describeRule(rules, step) ?? []),
    ...later.map((each) => tablePassage(each)),
  ];
}

/** Steps that come one after the other in the same table. */
function byTable(steps: readonly PacketStep[]): PacketStep[][] {
  const tables: PacketStep[][] = [];
  for (const step of steps) {
    const last = tables.at(-1);
    if (last?.[0]?.table === step.table) last.push(step);
    else tables.push([step]);
  }
  return tables;
}
