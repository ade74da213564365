import type { Cell } from './column.ts';
import { tellLabels } from './resources/selector-text.ts';
import type { Table, TableRow } from './to-table.ts';

/** What `kubectl get` can be asked for. */
export interface PrintOptions {
  /** `-o wide` */
  readonly wide?: boolean;
  /** `--show-labels` */
  readonly showLabels?: boolean;
  /** `--no-headers` */
  readonly noHeaders?: boolean;
  /** `-L app,tier` */
  readonly labelColumns?: readonly string[];
  /** `--all-namespaces` */
  readonly namespaceColumn?: boolean;
}

/**
 * The lines that kubectl prints for a table, each with its line end; nothing for a table without rows. Labels and namespaces
 * come from the objects in the rows. Upstream: cli-runtime pkg/printers/tableprinter.go and tabwriter.go.
 */
export function printTable(table: Table, options: PrintOptions = {}): string {
  if (table.rows.length === 0) return '';
  const shown = table.columnDefinitions.map(({ priority }) => options.wide || priority === 0);
  const pick = <T>(entries: readonly T[]) => entries.filter((_, i) => shown[i]);
  const names = pick(table.columnDefinitions).map(({ name }) => name);
  const header = decorate(names, 'Namespace', listLabelHeaders(options), options);
  const rows = table.rows.map((row) =>
    decorate(
      pick(row.cells).map(toText),
      row.object?.metadata?.namespace ?? '',
      listLabelCells(row, options),
      options,
    ),
  );
  return alignColumns(
    options.noHeaders ? rows : [header.map((name) => name.toUpperCase()), ...rows],
  );
}

function decorate(
  cells: readonly string[],
  namespace: string,
  labels: readonly string[],
  { namespaceColumn }: PrintOptions,
): string[] {
  return [...(namespaceColumn ? [namespace] : []), ...cells, ...labels];
}

function listLabelHeaders({ labelColumns = [], showLabels }: PrintOptions): string[] {
  const names = labelColumns.map((key) => key.slice(key.lastIndexOf('/') + 1));
  return showLabels ? [...names, 'Labels'] : names;
}

function listLabelCells(
  { object }: TableRow,
  { labelColumns = [], showLabels }: PrintOptions,
): string[] {
  const labels = object?.metadata?.labels ?? {};
  const values = labelColumns.map((key) => (Object.hasOwn(labels, key) ? labels[key]! : ''));
  return showLabels ? [...values, tellLabels(labels)] : values;
}

/** Only the first line is shown, and nothing that a terminal would obey. */
function toText(cell: Cell): string {
  const text = String(cell ?? '');
  const [line = ''] = text.split(/[\f\n\r]/, 1);
  return `${line.replaceAll('\x1b', '^[')}${line.length < text.length ? '...' : ''}`;
}

/** At least three blanks stand between columns, and a column is at least six wide. The last one is not filled up. */
function alignColumns(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, i) =>
    Math.max(6, ...rows.map((row) => countCharacters(row[i] ?? '') + 3)),
  );
  const fill = (cell: string, i: number, row: readonly string[]) =>
    i === row.length - 1 ? cell : cell + ' '.repeat(widths[i]! - countCharacters(cell));
  return rows.map((row) => `${row.map(fill).join('')}\n`).join('');
}

function countCharacters(text: string): number {
  return [...text].length;
}
