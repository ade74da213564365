import { formatAddress } from './cell-references.ts';
import { type CellStyle, parseStyles } from './cell-styles.ts';
import { decodeText, joinRuns, parseRichText, type TextRun } from './rich-text.ts';
import type { StoredCell } from './sheet-cells.ts';
import { attribute, isTrue, listContents, listElements } from './sheet-xml.ts';
import { damagedWorkbookError, readLinkedPart, type Workbook } from './workbook-parts.ts';

/** A cell's displayed value. */
export interface CellValue {
  readonly text: string;
  /** Some or all of the text is struck through. */
  readonly isStruck: boolean;
  /** The text is an error value, such as `#REF!`. */
  readonly isError: boolean;
}

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
/** Spreadsheets store a date as the number of days since one of these. */
const epoch1900 = Date.UTC(1899, 11, 30);
const epoch1904 = Date.UTC(1904, 0, 1);
/** A duration such as 48:00 is stored as a date shortly after the epoch. */
const maxDurationMs = 367 * dayMs;

/** Returns a function that reads the cells of this workbook. */
export function createCellReader({ parts, path, main }: Workbook): (cell: StoredCell) => CellValue {
  const styles = parseStyles(readLinkedPart(parts, main.path, 'styles'));
  const strings = listContents(readLinkedPart(parts, main.path, 'sharedStrings'), 'si');
  const parsedStrings = new Map<number, TextRun[]>();
  const [properties = ''] = listElements(main.xml, 'workbookPr');
  const epoch = isTrue(attribute(properties, 'date1904')) ? epoch1904 : epoch1900;

  function readSharedString(index: number, cell: StoredCell): TextRun[] {
    const xml = strings[index];
    if (xml === undefined)
      throw damagedWorkbookError(path, `the text of cell ${formatAddress(cell)} is missing.`);
    if (!parsedStrings.has(index)) parsedStrings.set(index, parseRichText(xml));
    return parsedStrings.get(index)!;
  }

  function readRuns(cell: StoredCell, style?: CellStyle): readonly TextRun[] {
    if (!cell.result) return [];
    const { type, xml } = cell.result;
    if (type === 'inlineStr') return parseRichText(xml);
    const value = decodeText(xml).trim();
    if (type === 's') return readSharedString(Number(value), cell);
    // A lookup returns #N/A for anyone who isn't in its list, such as students without an
    // extension.
    if (type === 'e' && value === '#N/A') return [];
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
      isError: cell.result?.type === 'e',
      isStruck: runs.some((run) => run.text.trim() !== '' && (run.isStruck ?? style?.isStruck)),
    };
  };
}

/**
 * Spreadsheets only keep 15 digits. Longer numbers are written in exponential form so that they're
 * rejected as ids.
 */
function formatNumber(number: number): string {
  return number >= 1e15 ? number.toExponential() : String(number);
}

/** Strict OOXML stores dates in ISO 8601, without a time zone. */
function formatIsoDate(value: string, epoch: number): string {
  if (!/^\d{4}-/.test(value)) return value;
  return formatDate(Date.parse(value.replace(/T[\d:.]+$/, '$&Z')) - epoch, epoch);
}

/**
 * Formats a date as the cell shows it, without a time zone. A workbook stores a date without a time
 * as 00:00, so that time is left out, and an extension lasts until the end of the day.
 */
function formatDate(sinceEpochMs: number, epoch: number): string {
  const ms = Math.round(sinceEpochMs / 1000) * 1000;
  const date = new Date(epoch + ms);
  if (Number.isNaN(date.getTime())) return '#####';
  if (ms < maxDurationMs) return `${ms / hourMs}h`;
  return date.toISOString().slice(0, 19).replace('T00:00:00', '').replace('T', ' ');
}
