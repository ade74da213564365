import { countColumnNames, findColumn, identities } from '../tables/column-kinds.ts';
import { unwrapMarkdown } from '../tables/markdown.ts';
import { readTable } from '../tables/table.ts';
import { readSheets, type Sheet } from '../tables/workbook.ts';
import { ClassInputError } from './class-input-error.ts';
import type { Asides } from './roster-asides.ts';

/** A roster as the teacher named it: a text file, or a workbook and perhaps one of its sheets. */
export interface RosterFile {
  readonly bytes: Uint8Array;
  readonly path: string;
  readonly sheet?: string;
}

/** The table of a roster's file, and what stands beside it. Throws ClassInputError. */
export async function findRosterSheet(file: RosterFile): Promise<Sheet & Asides> {
  const sheets = await readSheets(file.bytes, file.path);
  const chosen = chooseSheet(sheets, file);
  const { table, prose } = unwrapMarkdown(chosen.text);
  return { ...chosen, text: table, prose, sheets: sheets.filter((one) => one !== chosen) };
}

/** The sheet that was named, or else the only one that lists learners. Throws ClassInputError rather than guess. */
function chooseSheet(sheets: readonly Sheet[], { path, sheet }: RosterFile): Sheet {
  if (sheet !== undefined) return findNamed(sheets, sheet, path);
  if (sheets.length === 1) return sheets[0]!;
  const all = sheets.filter(listsLearners);
  const lists = all.every(({ isHidden }) => isHidden)
    ? all
    : all.filter(({ isHidden }) => !isHidden);
  if (lists.length === 1) return lists[0]!;
  if (lists.length === 0)
    throw new ClassInputError(
      `${path} has no sheet that lists students under an "id" column. Its sheets are ${nameAll(sheets)}.`,
      'Use "id" as the header of the column that identifies students.',
    );
  throw new ClassInputError(
    `${path} has students on several sheets: ${nameAll(lists)}.`,
    `Choose one with --sheet "${lists[0]!.name}", or copy all students into one sheet.`,
  );
}

function findNamed(sheets: readonly Sheet[], name: string, path: string): Sheet {
  const found = sheets.find((sheet) => sheet.name.trim() === name.trim());
  if (found) return found;
  throw new ClassInputError(
    `${path} has no sheet "${name}".`,
    sheets[0]?.name
      ? `Choose one of ${nameAll(sheets)}.`
      : 'This is a text file, so remove --sheet.',
  );
}

function listsLearners({ text, path }: Sheet): boolean {
  if (text === '') return false;
  const { header, rows } = readTable(Buffer.from(text), path, countColumnNames);
  return rows.length > 0 && identities.some((kind) => findColumn(header, kind) >= 0);
}

function nameAll(sheets: readonly Sheet[]): string {
  return sheets.map(({ name }) => `"${name}"`).join(', ');
}
