import { contains, parseRange } from './cell-references.ts';
import { parseCells, type StoredCell } from './sheet-cells.ts';
import { attribute, isTrue, listElements, unescapeXml } from './sheet-xml.ts';
import {
  damagedWorkbookError,
  listRelationships,
  maxCells,
  readPart,
  tooLargeError,
  type Workbook,
} from './workbook-parts.ts';

/** A sheet that holds a table, as opposed to a chart, a dialog or macros. */
export interface Worksheet {
  readonly name: string;
  readonly isHidden: boolean;
  /** The sheet's path in the archive. */
  readonly part: string;
  readonly xml: string;
  readonly cells: readonly StoredCell[];
}

const allCells = parseRange('A:XFD');

/** Parses the worksheets of a workbook, in tab order. Throws ClassInputError. */
export function readWorksheets(workbook: Workbook): Worksheet[] {
  const { parts, path } = workbook;
  let count = 0;
  const sheets = listWorksheets(workbook).map((sheet): Worksheet => {
    const damaged = (problem: string) =>
      damagedWorkbookError(path, `the sheet "${sheet.name}" ${problem}.`);
    const xml = readPart(parts, sheet.part);
    if (!/<\/(?:[\w.-]+:)?worksheet\s*>|worksheet[^<>]*\/>\s*$/.test(xml))
      throw damaged('is missing or truncated');
    const cells = Array.from(parseCells(xml), (cell) => {
      if (!contains(allCells, cell)) throw damaged('has a cell with an invalid address');
      count += 1;
      if (count > maxCells)
        throw tooLargeError(path, 'it has too many cells', `${maxCells / 1e6} million cells`);
      return cell;
    });
    return { ...sheet, xml, cells };
  });
  if (!hasPlaceholderResults(workbook, sheets)) return sheets;
  const withoutResult = (cell: StoredCell) =>
    cell.formula === undefined ? cell : { ...cell, result: undefined };
  return sheets.map((sheet) => ({ ...sheet, cells: sheet.cells.map(withoutResult) }));
}

function listWorksheets({ parts, path, main }: Workbook): Omit<Worksheet, 'xml' | 'cells'>[] {
  const links = new Map(listRelationships(parts, main.path).map((link) => [link.id, link]));
  const sheets = listElements(main.xml, 'sheet').flatMap((sheet) => {
    const link = links.get(attribute(sheet, 'id') ?? '');
    if (link?.type !== 'worksheet') return [];
    const name = unescapeXml(attribute(sheet, 'name') ?? '');
    return [{ name, part: link.path, isHidden: /hidden/i.test(attribute(sheet, 'state') ?? '') }];
  });
  if (sheets.length === 0) throw damagedWorkbookError(path, 'it has no sheet with cells.');
  if (new Set(sheets.map(({ part }) => part)).size < sheets.length)
    throw damagedWorkbookError(path, 'two of its sheets are stored in the same file.');
  return sheets;
}

/**
 * Detects files from XlsxWriter (used by pandas), which can't calculate. It stores 0 for every
 * formula and always writes these settings.
 */
function hasPlaceholderResults({ main }: Workbook, sheets: readonly Worksheet[]): boolean {
  const [settings = ''] = listElements(main.xml, 'calcPr');
  return (
    attribute(settings, 'calcId') === '124519' &&
    isTrue(attribute(settings, 'fullCalcOnLoad')) &&
    sheets.every(({ cells }) =>
      cells.every(({ formula, result }) => formula === undefined || (result?.xml ?? '0') === '0'),
    )
  );
}
