import { zipSync } from 'fflate';
import { type CellStyle, parseStyles } from './cell-styles.ts';
import {
  attribute,
  columnLetters,
  elements,
  listElements,
  readAddress,
  readLinkedPart,
  readPart,
  unpackWorkbook,
  withoutAttribute,
  workbookPath,
} from './sheet-xml.ts';

/** What a cell is, beyond the text that it shows. */
export interface CellFacts {
  readonly isFormula: boolean;
  readonly isMerged: boolean;
  /** It shows 0.75 as 75 %. */
  readonly isPercent: boolean;
}

/**
 * A sheet of an .xlsx file, into which numbers are written. Only the XML of these cells is replaced, because a library that
 * reads and writes whole workbooks loses what it does not know, such as charts. Rows and columns count from 1.
 */
export class SheetEditor {
  readonly #workbook: ReturnType<typeof unpackWorkbook>;
  readonly #path: string;
  readonly #xml: string;
  readonly #cells = new Map<string, { attributes: string; content: string }>();
  readonly #rows = new Map<number, string>();
  readonly #columns: readonly string[];
  readonly #formulas: readonly string[];
  readonly #merges: readonly string[];
  readonly #styles: readonly CellStyle[];

  constructor(
    readonly bytes: Uint8Array,
    name: string,
  ) {
    this.#workbook = unpackWorkbook(bytes);
    const { parts, sheets } = this.#workbook;
    this.#path = sheets.find((sheet) => sheet.name === name)!.path;
    this.#xml = readPart(parts, this.#path);
    this.#columns = listElements(this.#xml, 'col');
    this.#merges = listElements(this.#xml, 'mergeCell');
    // Only the first cell of an array has its formula.
    this.#formulas = listElements(this.#xml, 'f').filter((f) => attribute(f, 't') === 'array');
    this.#styles = parseStyles(readLinkedPart(parts, workbookPath, 'styles'));
    mapRows(this.#xml, (row, content, attributes) => {
      this.#rows.set(row, attributes);
      return mapCells(content, ({ column, xml, ...cell }) => {
        this.#cells.set(`${row},${column}`, cell);
        return xml;
      });
    });
  }

  describe(row: number, column: number): CellFacts {
    const covers = (range: string) => isInRange(attribute(range, 'ref') ?? '', row, column);
    const content = this.#cells.get(`${row},${column}`)?.content ?? '';
    return {
      isFormula: elements('f').test(content) || this.#formulas.some(covers),
      isMerged: this.#merges.some(covers),
      isPercent: this.#styles[Number(this.#styleOf(row, column) ?? 0)]?.isPercent ?? false,
    };
  }

  /**
   * The file with numbers in one column, by row. The stored results of formulas are taken out, because LibreOffice would go on
   * showing them. Only those in the columns `constant` stay, so that the learners can be found in this file again.
   */
  write(column: number, numbers: ReadonlyMap<number, number>, constant: readonly number[]) {
    const { parts, sheets } = this.#workbook;
    const filled = mapRows(this.#xml, (row, content, _, prefix) => {
      if (!numbers.has(row)) return content;
      const style = this.#styleOf(row, column);
      const attributes = ` r="${columnLetters(column)}${row}"${style ? ` s="${style}"` : ''}`;
      const value = `<${prefix}v>${numbers.get(row)}</${prefix}v>`;
      return putCell(content, column, `<${prefix}c${attributes}>${value}</${prefix}c>`);
    });
    const changed = sheets.map(({ path }) => {
      const isOurs = path === this.#path;
      const xml = isOurs ? forgetResults(filled, constant) : forgetResults(readPart(parts, path));
      return [path, Buffer.from(xml)];
    });
    const workbook = Buffer.from(calculateOnLoad(readPart(parts, 'xl/workbook.xml')));
    return zipSync({ ...parts, ...Object.fromEntries(changed), 'xl/workbook.xml': workbook });
  }

  /** A cell that is not stored looks like its row, or else like its column. */
  #styleOf(row: number, column: number): string | undefined {
    const cell = this.#cells.get(`${row},${column}`);
    if (cell) return attribute(cell.attributes, 's');
    const ofRow = this.#rows.get(row) ?? '';
    if (/^(?:1|true)$/.test(attribute(ofRow, 'customFormat') ?? '')) return attribute(ofRow, 's');
    const ofColumn = this.#columns.find(
      (one) => Number(attribute(one, 'min')) <= column && column <= Number(attribute(one, 'max')),
    );
    return attribute(ofColumn ?? '', 'style');
  }
}

type ChangeRow = (row: number, content: string, attributes: string, prefix: string) => string;

/** A row without a number follows the one before it. */
function mapRows(xml: string, change: ChangeRow): string {
  let row = 0;
  return xml.replace(elements('row'), (whole, prefix, attributes, content = '') => {
    row = Number(attribute(attributes, 'r') ?? row + 1);
    const changed = change(row, content, attributes, prefix);
    if (changed === content) return whole;
    // `spans` only tells a reader which columns to expect.
    return `<${prefix}row${withoutAttribute(attributes, 'spans')}>${changed}</${prefix}row>`;
  });
}

interface StoredCell {
  readonly column: number;
  readonly xml: string;
  readonly attributes: string;
  readonly content: string;
}

function mapCells(row: string, change: (cell: StoredCell) => string): string {
  let column = 0;
  return row.replace(elements('c'), (xml, _, attributes, content = '') => {
    const address = attribute(attributes, 'r');
    column = address ? readAddress(address).column : column + 1;
    return change({ column, xml, attributes, content });
  });
}

/** Excel refuses a row whose cells are not in the order of their columns. */
function putCell(row: string, column: number, xml: string): string {
  let isPut = false;
  const changed = mapCells(row, (cell) => {
    if (isPut || cell.column < column) return cell.xml;
    isPut = true;
    return cell.column === column ? xml : xml + cell.xml;
  });
  return isPut ? changed : changed + xml;
}

function forgetResults(sheet: string, constant: readonly number[] = []): string {
  return mapRows(sheet, (_, row) =>
    mapCells(row, ({ column, xml, attributes, content }) => {
      if (constant.includes(column) || !elements('f').test(content)) return xml;
      const untyped = xml.replace(attributes, () => withoutAttribute(attributes, 't'));
      return untyped.replace(elements('v'), '');
    }),
  );
}

/** The schema puts `calcPr` behind the last of these elements. */
const beforeCalcPr = /^.*<\/(\w+:|)(?:sheets|functionGroups|externalReferences|definedNames)>/s;

function calculateOnLoad(workbook: string): string {
  const element = (prefix: string, attributes = '') =>
    `<${prefix}calcPr${withoutAttribute(attributes, 'fullCalcOnLoad')} fullCalcOnLoad="1"/>`;
  if (elements('calcPr').test(workbook))
    return workbook.replace(elements('calcPr'), (_, prefix, given) => element(prefix, given));
  return workbook
    .replace(/<(?:\w+:)?definedNames\s*\/>/, '')
    .replace(beforeCalcPr, (before, prefix) => before + element(prefix));
}

function isInRange(range: string, row: number, column: number): boolean {
  const [first, last = first] = range.split(':').map(readAddress);
  return first!.row <= row && row <= last!.row && first!.column <= column && column <= last!.column;
}
