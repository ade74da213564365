import { formatNameList } from '../inputs/common/format-name-list.ts';
import { adjustmentTables } from './adjustment-log.ts';
import type { ClassData } from './class-data.ts';
import type { Fact } from './fact-schemas.ts';
import { hashRow } from './hash-row.ts';

type OpenConflicts = Fact<'conflicts'>;

/** Remembers a merge's conflicts, along with those that other copies still have. */
export async function saveConflicts(data: ClassData, found: OpenConflicts): Promise<void> {
  const rows = new Set(found.flatMap((conflict) => conflict.rows));
  const others = (await listOpen(data)).filter((one) => !one.rows.some((row) => rows.has(row)));
  await data.facts.set('conflicts', [...others, ...found]);
}

/** Returns a warning if merges left conflicts. Pass `learners` to only cover those students. */
export async function describeOpenConflicts(
  data: ClassData,
  learners?: readonly string[],
): Promise<string[]> {
  const subjects = (await listOpen(data))
    .filter((one) => learners?.some((id) => one.learners.includes(id)) ?? true)
    .map(({ subject }) => `[${subject}]`);
  if (subjects.length === 0) return [];
  return [
    `Your own values count where a colleague's copy disagrees: ${formatNameList([...new Set(subjects)])}. To settle these conflicts, run \`class merge\` again with --keep.`,
  ];
}

/** Settling a conflict appends the copy's rows to the log, whichever side wins. */
async function listOpen({ facts, adjustments }: ClassData): Promise<OpenConflicts> {
  const conflicts = await facts.get('conflicts');
  if (conflicts.length === 0) return [];
  const merged = new Set((await adjustments.listAll(adjustmentTables)).map(hashRow));
  return conflicts.filter(({ rows }) => !rows.every((row) => merged.has(row)));
}
