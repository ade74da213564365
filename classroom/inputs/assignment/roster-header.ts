import { isCanvasMetadataRow } from '../tables/canvas-gradebook.ts';
import { countColumnNames, getColumnKind, identityKinds } from '../tables/column-kinds.ts';
import { scanCells } from '../tables/scan-cells.ts';
import { readTable, type Table } from '../tables/table.ts';
import { isColumnMetadataRow } from './roster-cells.ts';

/** A roster table, plus the lines above its header. */
export interface RosterTable extends Pick<Table, 'path' | 'header' | 'rows'> {
  readonly above: readonly string[];
}

/**
 * Reads a table whose header may span two rows, such as "Name" above "Last" and "First". Throws
 * ClassInputError.
 */
export function readRosterTable(bytes: Uint8Array, path: string): RosterTable {
  const { source, separator, rows, ...table } = readTable(bytes, path, countColumnNames);
  const top = source.encoding.decode(
    bytes.subarray(source.encoding.bomBytes, source.spans[0]![0]!.from),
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
  const header = table.header.map((name, index) => name || (lines.at(-1)?.[index] ?? ''));
  const joined = rows[0] && mergeHeaderRows(header, rows[0].cells);
  return joined
    ? { path, above, header: joined, rows: rows.slice(1) }
    : { path, above, header, rows };
}

/** Merges two header rows into one. Returns undefined if the lower row isn't part of the header. */
function mergeHeaderRows(upper: readonly string[], lower: readonly string[]): string[] | undefined {
  if (isCanvasMetadataRow(lower) || isColumnMetadataRow(lower, [])) return undefined;
  const joined = lower.map((part, index) => {
    if (part === '' || part === upper[index]) return upper[index]!;
    const parent = upper.slice(0, index + 1).findLast(Boolean) ?? '';
    return [`${part} ${parent}`, part].find(getColumnKind) ?? `${parent} ${part}`.trim();
  });
  const isLabel = (part: string, index: number) =>
    joined[index] === upper[index] ||
    (isIdOrNameColumn(upper[index]!)
      ? isIdOrNameColumn(joined[index]!)
      : /^\P{N}*\p{L}/u.test(part));
  const lacksId = upper.some((name, index) => isIdColumn(name) && joined[index] === name);
  const hasId = upper.some((name, index) => isIdColumn(name) && joined[index] !== name);
  return lacksId && !hasId && lower.every(isLabel) ? joined : undefined;
}

/** Returns whether a column contains ids, logins or email addresses. */
export function isIdColumn(name: string): boolean {
  return identityKinds.some((kind) => kind === getColumnKind(name));
}

/** Returns whether a column contains ids or names. */
export function isIdOrNameColumn(name: string): boolean {
  return isIdColumn(name) || /name$/i.test(getColumnKind(name) ?? '');
}
