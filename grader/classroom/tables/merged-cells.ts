import { strFromU8, unzipSync } from 'fflate';

/** A cell that is merged over several rows: its column, and its first and last row, all from 0. */
export interface MergedRows {
  readonly column: number;
  readonly first: number;
  readonly last: number;
}

/** The merged cells of each sheet of an .xlsx file, in the sheets' order: `mergeCell` in ECMA-376. read-excel-file leaves them out. */
export function listMergedRows(bytes: Uint8Array): MergedRows[][] {
  const files = unzipSync(bytes, { filter: ({ name }) => /^xl\/.*\.(?:xml|rels)$/.test(name) });
  const findTags = (path: string, tag: string) =>
    strFromU8(files[path] ?? new Uint8Array()).match(
      new RegExp(`<(?:\\w+:)?${tag}\\s[^>]*`, 'g'),
    ) ?? [];
  const links = findTags('xl/_rels/workbook.xml.rels', 'Relationship');
  return findTags('xl/workbook.xml', 'sheet').map((sheet) => {
    const link = links.find((one) => readAttribute(one, 'Id') === readAttribute(sheet, '\\w+:id'));
    const path = `xl/${readAttribute(link ?? '', 'Target').replace(/^\/xl\//, '')}`;
    return findTags(path, 'mergeCell').flatMap((tag) => readRange(readAttribute(tag, 'ref')));
  });
}

function readAttribute(tag: string, name: string): string {
  return new RegExp(`\\s${name}=["']([^"']*)`).exec(tag)?.[1] ?? '';
}

function readRange(range: string): MergedRows[] {
  const [, letters, first, last] = /^([A-Z]+)(\d+):[A-Z]+(\d+)$/.exec(range) ?? [];
  if (letters === undefined) return [];
  const column = [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
  return [{ column: column - 1, first: Number(first) - 1, last: Number(last) - 1 }];
}

/** Gives the text of a merged cell to each row that it stands beside. A row without a text of its own stays empty. */
export function fillMergedRows(rows: string[][], merged: readonly MergedRows[]): string[][] {
  for (const { column, first, last } of merged)
    for (const row of rows.slice(first + 1, last + 1))
      if (row.some(Boolean)) row[column] = rows[first]![column] ?? '';
  return rows;
}
