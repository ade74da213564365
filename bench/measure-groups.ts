import { measureApart } from './measure-apart.ts';
import { type BenchOptions, type RowGroup, rowGroups } from './options.ts';
import type { Row } from './row.ts';

/** What the bench found out. */
interface Measured {
  readonly rows: readonly Row[];
  readonly unmeasured: readonly { readonly name: RowGroup; readonly why: string }[];
}

/** Measures the wanted groups of rows one after the other; `program` measures one. A group that fails does not end the others. */
export async function measureGroups(
  program: string,
  options: BenchOptions & { readonly folder: string; readonly node?: string },
  tell: (row: Row) => void,
): Promise<Measured> {
  const rows: Row[] = [];
  const unmeasured: { name: RowGroup; why: string }[] = [];
  for (const name of Object.keys(rowGroups) as RowGroup[]) {
    if (!options.rows.includes(name)) continue;
    const args = [name, JSON.stringify(options)];
    const why = await measureApart({ ...options, program, args }, (row) => {
      rows.push(row);
      tell(row);
    });
    if (why === null) continue;
    unmeasured.push({ name, why });
    console.error(`✗ ${name} was not measured to its end. ${why}`);
  }
  return { rows, unmeasured };
}
