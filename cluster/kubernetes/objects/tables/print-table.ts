import { formatLabels } from '../format-selector.ts';
import type { Cell } from './column.ts';
import type { Table, TableRow } from './to-table.ts';

/** The output flags of `kubectl get`. */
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
 * Formats a table as kubectl prints it, with a newline after each row. Returns '' if there are no
 * rows. Labels and namespaces come from the rows' objects.
 * Upstream: cli-runtime pkg/printers/tableprinter.go and tabwriter.go.
 */
export function printTable(table: Table, options: PrintOptions = {}): string {
  if (table.rows.length === 0) return '';
  const shown = table.columnDefinitions.map(({ priority }) => options.wide || priority === 0);
  const pick = <T>(entries: readonly T[]) => entries.filter((_, i) => shown[i]);
  const names = pick(table.columnDefinitions).map(({ name }) => name);
  const header = addExtraColumns(names, 'Namespace', listLabelHeaders(options), options);
  const rows = table.rows.map((row) =>
    addExtraColumns(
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

function addExtraColumns(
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
  return showLabels ? [...values, formatLabels(labels)] : values;
}

/** Truncates a cell to its first line and escapes terminal control sequences. */
function toText(cell: Cell): string {
  const text = String(cell ?? '');
  const [line = ''] = text.split(/[\f\n\r]/, 1);
  return `${line.replaceAll('\x1b', '^[')}${line.length < text.length ? '...' : ''}`;
}

/**
 * Pads columns to a width of at least six, with at least three spaces between them. The last column
 * isn't padded.
 */
function alignColumns(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, i) =>
    Math.max(6, ...rows.map((row) => countCharacters(row[i] ?? '') + 3)),
  );
  const pad = (cell: string, i: number, row: readonly string[]) =>
    i === row.length - 1 ? cell : cell + ' '.repeat(widths[i]! - countCharacters(cell));
  return rows.map((row) => `${row.map(pad).join('')}\n`).join('');
}

function countCharacters(text: string): number {
  return [...text].length;
}
