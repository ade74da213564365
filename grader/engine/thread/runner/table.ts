/**
 * The argument of `it.each`: an array of cases, or a template literal whose first line names the
 * columns.
 */
export type Table = readonly unknown[] | TemplateStringsArray;

/**
 * Returns a table's cases. Each row of a template literal becomes an object keyed by column name.
 */
export function parseTable(table: Table, values: readonly unknown[]): readonly unknown[] {
  if (values.length === 0) return table;
  const columns = table.join('').trim().split('\n')[0]!.replaceAll(' ', '').split('|');
  const rows = Math.floor(values.length / columns.length);
  return Array.from({ length: rows }, (_, row) =>
    Object.fromEntries(columns.map((column, i) => [column, values[row * columns.length + i]])),
  );
}
