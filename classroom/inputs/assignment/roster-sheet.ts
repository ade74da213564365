import * as v from 'valibot';
import { decodeText } from '../../../text/index.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import { listOf } from '../common/stored-json.ts';
import { countColumnNames } from '../tables/column-kinds.ts';
import type { TextFile } from '../tables/encoding.ts';
import { unwrapMarkdown } from '../tables/markdown.ts';
import { readTable } from '../tables/table.ts';
import { readSheets, type Sheet } from '../tables/workbook.ts';
import { LearnerExtrasSchema, type RosterExtras } from './roster-extras.ts';
import { isIdColumn } from './roster-header.ts';

/** A roster file: either a text file, or a workbook with an optional sheet name. */
export interface RosterFile extends TextFile {
  readonly sheet?: string;
  readonly trimmed?: Trimmed | undefined;
}

export const TrimmedSchema = v.object({
  /** The SHA-256 hash of the teacher's file. */
  hash: v.string(),
  extras: listOf(LearnerExtrasSchema),
  /** The hashes of the cells that were left out, but could raise a question about later work. */
  omitted: listOf(v.string()),
});

/** Marks a class's copy of a roster, whose bytes are a CSV table of only the cells that it needs. */
export type Trimmed = Readonly<v.InferOutput<typeof TrimmedSchema>>;

/**
 * Returns the roster table in a file, along with the surrounding text and the other sheets. Throws
 * ClassInputError.
 */
export async function findRosterSheet(file: RosterFile): Promise<Sheet & RosterExtras> {
  const { bytes, path, trimmed } = file;
  if (trimmed) return { name: '', path, text: decodeText(bytes), saved: trimmed.extras };
  const sheets = await readSheets(bytes, path, file.encoding);
  const chosen = chooseSheet(sheets, file);
  const { table, prose } = unwrapMarkdown(chosen.text);
  return { ...chosen, text: table, prose, sheets: sheets.filter((sheet) => sheet !== chosen) };
}

/**
 * Returns the requested sheet, or else the only one that lists students. Throws ClassInputError
 * rather than guess.
 */
function chooseSheet(sheets: readonly Sheet[], { path, sheet }: RosterFile): Sheet {
  if (sheet !== undefined) return findSheetByName(sheets, sheet, path);
  if (sheets.length === 1) return sheets[0]!;
  const withLearners = sheets.filter(listsLearners);
  const candidates = withLearners.every(({ isHidden }) => isHidden)
    ? withLearners
    : withLearners.filter(({ isHidden }) => !isHidden);
  if (candidates.length === 1) return candidates[0]!;
  if (candidates.length === 0)
    throw new ClassInputError(
      `${path} has no sheet that lists students under an "id" column. Its sheets are ${formatSheetNames(sheets)}.`,
      'Use "id" as the header of the column that identifies students.',
    );
  throw new ClassInputError(
    `${path} has students on several sheets: ${formatSheetNames(candidates)}.`,
    `Choose one with --sheet "${candidates[0]!.name}", or copy all students into one sheet.`,
  );
}

function findSheetByName(sheets: readonly Sheet[], name: string, path: string): Sheet {
  const match = sheets.find((sheet) => sheet.name.trim() === name.trim());
  if (match) return match;
  throw new ClassInputError(
    `${path} has no sheet "${name}".`,
    sheets[0]?.name
      ? `Choose one of ${formatSheetNames(sheets)}.`
      : 'This is a text file, so remove --sheet.',
  );
}

function listsLearners({ text, path }: Sheet): boolean {
  if (text === '') return false;
  const { header, rows } = readTable(Buffer.from(text), path, countColumnNames);
  return rows.length > 0 && header.some(isIdColumn);
}

function formatSheetNames(sheets: readonly Sheet[]): string {
  return sheets.map(({ name }) => `"${name}"`).join(', ');
}
