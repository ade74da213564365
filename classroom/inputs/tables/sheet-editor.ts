import { zipSync } from 'fflate';
import { contains, formatAddress, parseRange, type Range } from './cell-references.ts';
import { type CellStyle, parseStyles } from './cell-styles.ts';
import { findDependentCells } from './dependent-cells.ts';
import { clearResult, type StoredCell } from './sheet-cells.ts';
import { attribute, elements, isTrue, listElements, withoutAttribute } from './sheet-xml.ts';
import { readLinkedPart, type Workbook } from './workbook-parts.ts';
import type { Worksheet } from './worksheets.ts';

/** The properties of a cell other than its text. */
export interface CellInfo {
  readonly isFormula: boolean;
  readonly isMerged: boolean;
  /** Whether 0.75 is shown as 75%. */
  readonly isPercent: boolean;
}

/**
 * Writes numbers into a sheet of an .xlsx file. It only replaces the XML of those cells, because
 * libraries that rewrite whole workbooks drop what they don't support, such as charts. Rows and
 * columns are one-based.
 */
export class SheetEditor {
  readonly #workbook: Workbook;
  readonly #sheets: readonly Worksheet[];
  readonly #sheet: Worksheet;
  readonly #rows = new Map<number, StoredCell[]>();
  readonly #columns: readonly string[];
  readonly #arrays: readonly Range[];
  readonly #merges: readonly Range[];
  readonly #styles: readonly CellStyle[];

  constructor(workbook: Workbook, sheets: readonly Worksheet[], sheet: Worksheet) {
    this.#workbook = workbook;
    this.#sheets = sheets;
    this.#sheet = sheet;
    const toRange = (element: string) => parseRange(attribute(element, 'ref') ?? '');
    this.#columns = listElements(sheet.xml, 'col');
    this.#merges = listElements(sheet.xml, 'mergeCell').map(toRange);
    // Only the first cell of an array formula has to be stored.
    this.#arrays = listElements(sheet.xml, 'f')
      .filter((f) => attribute(f, 't') === 'array')
      .map(toRange);
    this.#styles = parseStyles(readLinkedPart(workbook.parts, workbook.main.path, 'styles'));
    for (const cell of sheet.cells) this.#rows.getOrInsert(cell.row, []).push(cell);
  }

  describe(row: number, column: number): CellInfo {
    const covers = (range: Range) => contains(range, { row, column });
    return {
      isFormula: this.#cellAt(row, column)?.formula !== undefined || this.#arrays.some(covers),
      isMerged: this.#merges.some(covers),
      isPercent: this.#styles[Number(this.#styleOf(row, column) ?? 0)]?.isPercent ?? false,
    };
  }

  /**
   * Returns the file with `numbers`, keyed by row, written to one column. Formulas keep their
   * cached results unless they depend on these cells.
   */
  write(column: number, numbers: ReadonlyMap<number, number>): Uint8Array {
    const { parts, bytes, main } = this.#workbook;
    if (numbers.size === 0) return bytes;
    const changed = [...numbers.keys()].map((row) => ({ row, column }));
    const dependents = findDependentCells(this.#workbook, this.#sheets, this.#sheet, changed);
    // A formula without a result may still hold a placeholder value, which LibreOffice would use in
    // calculations.
    const isOutdated = (cell: StoredCell) =>
      dependents.has(cell) || (cell.formula !== undefined && !cell.result);
    const files = new Map(parts);
    for (const sheet of this.#sheets) {
      const edits = sheet.cells
        .filter(isOutdated)
        .map((cell): Edit => ({ ...cell, xml: clearResult(cell) }));
      if (sheet === this.#sheet) {
        for (const [row, number] of numbers) edits.push(this.#putNumber(row, column, number));
      }
      if (edits.length > 0) files.set(sheet.part, Buffer.from(applyEdits(sheet.xml, edits)));
    }
    files.set(main.path, Buffer.from(calculateOnLoad(main.xml)));
    return zipSync(Object.fromEntries(files));
  }

  /** Replaces or inserts a cell. Excel rejects a row whose cells are out of order. */
  #putNumber(row: number, column: number, number: number): Edit {
    const cells = this.#rows.get(row)!;
    const next = cells.find((cell) => cell.column >= column);
    const { prefix, end } = cells.at(-1)!;
    const style = this.#styleOf(row, column);
    const attributes = ` r="${formatAddress({ row, column })}"${style ? ` s="${style}"` : ''}`;
    const xml = `<${prefix}c${attributes}><${prefix}v>${number}</${prefix}v></${prefix}c>`;
    const start = next?.start ?? end;
    return { start, end: next?.column === column ? next.end : start, xml };
  }

  #cellAt(row: number, column: number): StoredCell | undefined {
    return this.#rows.get(row)?.find((cell) => cell.column === column);
  }

  /** A cell that isn't stored inherits its row's style, or else its column's. */
  #styleOf(row: number, column: number): string | undefined {
    const cell = this.#cellAt(row, column);
    if (cell) return attribute(cell.attributes, 's');
    const rowAttributes = this.#rows.get(row)?.[0]?.rowAttributes ?? '';
    if (isTrue(attribute(rowAttributes, 'customFormat'))) return attribute(rowAttributes, 's');
    const columnElement = this.#columns.find(
      (one) => Number(attribute(one, 'min')) <= column && column <= Number(attribute(one, 'max')),
    );
    return attribute(columnElement ?? '', 'style');
  }
}

/** Replaces the text between two offsets of a worksheet's XML. */
interface Edit {
  readonly start: number;
  readonly end: number;
  readonly xml: string;
}

function applyEdits(xml: string, edits: Edit[]): string {
  let edited = '';
  let offset = 0;
  for (const edit of edits.sort((a, b) => a.start - b.start || a.end - b.end)) {
    edited += xml.slice(offset, edit.start) + edit.xml;
    offset = edit.end;
  }
  // `spans` is an optional hint about a row's columns, which a new cell can invalidate.
  return (edited + xml.slice(offset)).replace(/<(?:[\w.-]+:)?row\s[^<>]*/g, (tag) =>
    withoutAttribute(tag, 'spans'),
  );
}

/** The schema requires `calcPr` to follow the last of these elements. */
const beforeCalcPr = /^.*<\/(\w+:|)(?:sheets|functionGroups|externalReferences|definedNames)>/s;

/**
 * Makes the workbook recalculate when it's opened. Manual mode is turned off, because LibreOffice
 * would show 0 for every cleared result.
 */
function calculateOnLoad(workbook: string): string {
  const element = (prefix: string, attributes = '') =>
    `<${prefix}calcPr${['fullCalcOnLoad', 'calcMode'].reduce(withoutAttribute, attributes)} fullCalcOnLoad="1"/>`;
  if (elements('calcPr').test(workbook))
    return workbook.replace(elements('calcPr'), (_, prefix, existing) => element(prefix, existing));
  return workbook
    .replace(/<(?:\w+:)?definedNames\s*\/>/, '')
    .replace(beforeCalcPr, (before, prefix) => before + element(prefix));
}
