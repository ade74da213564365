import { measureInChild } from './measure-in-child.ts';
import { type BenchOptions, type RowGroup, rowGroups } from './options.ts';
import type { Row } from './row.ts';

/** The measured rows, and the groups that couldn't be finished. */
interface BenchResult {
  readonly rows: readonly Row[];
  readonly unmeasured: readonly { readonly name: RowGroup; readonly why: string }[];
}

/**
 * Measures the selected row groups in sequence, running `program` once per group. A failing group
 * doesn't stop the others.
 */
export async function measureGroups(
  program: string,
  options: BenchOptions & { readonly folder: string },
  onRow: (row: Row) => void,
): Promise<BenchResult> {
  const rows: Row[] = [];
  const unmeasured: { name: RowGroup; why: string }[] = [];
  for (const name of Object.keys(rowGroups) as RowGroup[]) {
    if (!options.rows.includes(name)) continue;
    const args = [name, JSON.stringify(options)];
    const why = await measureInChild({ ...options, program, args }, (row) => {
      rows.push(row);
      onRow(row);
    });
    if (why === null) continue;
    unmeasured.push({ name, why });
    console.error(`✗ ${name} didn't finish. ${why}`);
  }
  return { rows, unmeasured };
}
