import { ClassInputError } from '../assignment/class-input-error.ts';
import { decodeFile, isXlsx } from './encoding.ts';
import { fillMergedRows, listMergedRows } from './merged-cells.ts';

/** A table as CSV text, and how messages name it. */
export interface Sheet {
  /** Empty for a text file. */
  readonly name: string;
  readonly path: string;
  readonly text: string;
}

/** The sheets of an .xlsx file, with a line for each row; a text file is one sheet. Throws ClassInputError. */
export async function readSheets(bytes: Uint8Array, path: string): Promise<Sheet[]> {
  if (!isXlsx(bytes)) return [{ name: '', path, text: decodeFile(bytes, path) }];
  const { default: readWorkbook } = await import('read-excel-file/universal');
  const sheets = await readWorkbook(Uint8Array.from(bytes).buffer).catch((error: Error) => {
    throw new ClassInputError(
      `${path} cannot be read as a workbook: ${error.message}`,
      'Open it in your spreadsheet program, and save it again as .xlsx or as "CSV UTF-8".',
    );
  });
  const merged = listMergedRows(bytes);
  return sheets.map(({ sheet, data }, at) => ({
    name: sheet,
    path: `${path}, sheet "${sheet}"`,
    text: fillMergedRows(
      data.map((row) => row.map(cellText)),
      merged[at] ?? [],
    )
      .map((row) => row.map(quote).join(','))
      .join('\n'),
  }));
}

function quote(text: string): string {
  return `"${text.replace(/[\r\n]+/g, ' ').replaceAll('"', '""')}"`;
}

function cellText(cell: unknown): string {
  if (cell instanceof Date) return dateText(cell);
  // A spreadsheet keeps 15 digits. In this form, a longer number is refused as an id.
  if (typeof cell === 'number' && cell >= 1e15) return cell.toExponential();
  return String(cell ?? '');
}

/** Spreadsheets count days from here, so a length of time such as 48:00 arrives as a date soon after it. */
const dayZeroMs = Date.UTC(1899, 11, 30);

/** What the cell shows, without a time zone. A date alone stays one: it does not say when the day ends. */
function dateText(date: Date): string {
  const ms = Math.round(date.getTime() / 1000) * 1000;
  if (Number.isNaN(ms)) return '#####';
  if (date.getUTCFullYear() <= 1900) return `${(ms - dayZeroMs) / 3_600_000}h`;
  return new Date(ms).toISOString().slice(0, 19).replace('T00:00:00', '').replace('T', ' ');
}
