import { type CellStyle, parseStyles } from './cell-styles.ts';
import { decodeText, joinRuns, parseRichText, type TextRun } from './rich-text.ts';
import type { StoredCell } from './sheet-cells.ts';
import {
  attribute,
  contentOf,
  isTrue,
  listContents,
  listElements,
  type Parts,
  readLinkedPart,
  readPart,
  workbookPath,
} from './sheet-xml.ts';

/** What a cell shows. */
export interface CellValue {
  readonly text: string;
  /** Some or all of the text is struck through. */
  readonly isStruck: boolean;
}

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
/** Spreadsheets store a date as the number of days since one of these. */
const epoch1900 = Date.UTC(1899, 11, 30);
const epoch1904 = Date.UTC(1904, 0, 1);
/** A duration such as 48:00 is stored as a date shortly after the epoch. */
const maxDurationMs = 367 * dayMs;

/** Returns a function that reads the cells of this workbook. */
export function createCellReader(parts: Parts): (cell: StoredCell) => CellValue {
  const styles = parseStyles(readLinkedPart(parts, workbookPath, 'styles'));
  const strings = listContents(readLinkedPart(parts, workbookPath, 'sharedStrings'), 'si').map(
    parseRichText,
  );
  const [properties = ''] = listElements(readPart(parts, workbookPath), 'workbookPr');
  const epoch = isTrue(attribute(properties, 'date1904')) ? epoch1904 : epoch1900;

  function readRuns({ attributes, content }: StoredCell, style?: CellStyle): readonly TextRun[] {
    const type = attribute(attributes, 't') ?? 'n';
    const inline = contentOf(content, 'is');
    if (inline !== undefined) return parseRichText(inline);
    const value = decodeText(contentOf(content, 'v') ?? '').trim();
    if (value === '') return [];
    if (type === 's') return strings[Number(value)] ?? [];
    if (type === 'e') return [];
    if (type === 'b') return [{ text: String(isTrue(value)) }];
    if (type === 'd') return [{ text: formatIsoDate(value, epoch) }];
    if (type !== 'n') return [{ text: value }];
    const number = Number(value);
    return [{ text: style?.isDate ? formatDate(number * dayMs, epoch) : formatNumber(number) }];
  }

  return (cell) => {
    const style = styles[Number(attribute(cell.attributes, 's') ?? 0)];
    const runs = readRuns(cell, style);
    return {
      text: joinRuns(runs).trim(),
      isStruck: runs.some((run) => run.text.trim() !== '' && (run.isStruck ?? style?.isStruck)),
    };
  };
}

/** A spreadsheet keeps 15 digits. In exponential form, a longer number is rejected as an id. */
function formatNumber(number: number): string {
  return number >= 1e15 ? number.toExponential() : String(number);
}

/** Strict OOXML stores dates in ISO 8601, without a time zone. */
function formatIsoDate(value: string, epoch: number): string {
  if (!/^\d{4}-/.test(value)) return value;
  return formatDate(Date.parse(value.replace(/T[\d:.]+$/, '$&Z')) - epoch, epoch);
}

/** What the cell shows, without a time zone. A date alone stays one: it does not say when the day ends. */
function formatDate(sinceEpochMs: number, epoch: number): string {
  const ms = Math.round(sinceEpochMs / 1000) * 1000;
  const date = new Date(epoch + ms);
  if (Number.isNaN(date.getTime())) return '#####';
  if (ms < maxDurationMs) return `${ms / hourMs}h`;
  return date.toISOString().slice(0, 19).replace('T00:00:00', '').replace('T', ' ');
}
