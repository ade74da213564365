import { isCanvasRemark } from '../tables/canvas-gradebook.ts';
import { countColumnNames, identities, kindOfColumn } from '../tables/column-kinds.ts';
import { scanCells } from '../tables/scan-cells.ts';
import { readTable, type Table } from '../tables/table.ts';
import { isAboutColumns } from './roster-cells.ts';

/** A roster's table, and the lines above its header. */
export interface RosterTable extends Pick<Table, 'path' | 'header' | 'rows'> {
  readonly above: readonly string[];
}

/** Reads a table whose header can have two rows: "Name" above "Last" and "First". Throws ClassInputError. */
export function readRosterTable(bytes: Uint8Array, path: string): RosterTable {
  const { source, separator, rows, ...table } = readTable(bytes, path, countColumnNames);
  const top = source.encoding.decode(
    bytes.subarray(source.encoding.mark, source.places[0]![0]!.from),
  );
  const lines = scanCells(top, separator).rows.map(({ cells }) =>
    cells.map(({ from, to }) =>
      top
        .slice(from, to)
        .replace(/^\s*"|"\s*$/g, '')
        .trim(),
    ),
  );
  const above = lines.map((cells) => cells.filter(Boolean).join(', '));
  const header = table.header.map((name, at) => name || (lines.at(-1)?.[at] ?? ''));
  const joined = rows[0] && joinRows(header, rows[0].cells);
  return joined
    ? { path, above, header: joined, rows: rows.slice(1) }
    : { path, above, header, rows };
}

/** Undefined where the lower row is not a part of the header. */
function joinRows(upper: readonly string[], lower: readonly string[]): string[] | undefined {
  if (isCanvasRemark(lower) || isAboutColumns(lower, [])) return undefined;
  const joined = lower.map((part, at) => {
    if (part === '' || part === upper[at]) return upper[at]!;
    const whole = upper.slice(0, at + 1).findLast(Boolean) ?? '';
    return [`${part} ${whole}`, part].find(kindOfColumn) ?? `${whole} ${part}`.trim();
  });
  const isLabel = (part: string, at: number) =>
    joined[at] === upper[at] ||
    (isPersonal(upper[at]!) ? isPersonal(joined[at]!) : /^\P{N}*\p{L}/u.test(part));
  const lacksId = upper.some((name, at) => isIdentity(name) && joined[at] === name);
  const hasId = upper.some((name, at) => isIdentity(name) && joined[at] !== name);
  return lacksId && !hasId && lower.every(isLabel) ? joined : undefined;
}

function isIdentity(name: string): boolean {
  return identities.some((kind) => kind === kindOfColumn(name));
}

/** Whether a column has ids or names. */
export function isPersonal(name: string): boolean {
  return isIdentity(name) || /name$/i.test(kindOfColumn(name) ?? '');
}
