import { contains, moveFormula, parseRange, type Range } from './cell-references.ts';
import {
  attribute,
  contentOf,
  elements,
  escapeXml,
  type Position,
  parseCellAddress,
  unescapeXml,
  withoutAttribute,
} from './sheet-xml.ts';

/** A `<c>` element of a worksheet. */
export interface StoredCell extends Position {
  /** Where the element starts and ends in the worksheet's XML. */
  readonly start: number;
  readonly end: number;
  readonly prefix: string;
  readonly attributes: string;
  readonly rowAttributes: string;
  readonly content: string;
  /** The formula that computes the cell, without its `=`. Shared and array formulas are resolved. */
  readonly formula: string | undefined;
  /** Undefined for an empty cell, and for a formula that hasn't been calculated. */
  readonly result: CellResult | undefined;
}

/** The constant in a cell, or the cached result of its formula. */
export interface CellResult {
  /** The cell's `t` attribute, such as `n` for a number and `s` for the index of a shared string. */
  readonly type: string;
  readonly xml: string;
}

/**
 * Yields the cells of an .xlsx worksheet, with their offsets so that they can be edited in place. A
 * cell looks like `<c r="B2" t="n"><f>A2*2</f><v>4</v></c>`: `r` is its address, `t` its type,
 * `<f>` its formula and `<v>` its value. A row or a cell without `r` follows the previous one.
 */
export function* parseCells(xml: string): Generator<StoredCell> {
  const resolveFormula = createFormulaResolver();
  let row = 0;
  for (const match of xml.matchAll(elements('row'))) {
    const rowAttributes = match[2]!;
    row = Number(attribute(rowAttributes, 'r') ?? row + 1);
    let column = 0;
    for (const cell of match[0].matchAll(elements('c'))) {
      const [{ length }, prefix = '', attributes = '', content = ''] = cell;
      const address = attribute(attributes, 'r');
      ({ row, column } = address ? parseCellAddress(address) : { row, column: column + 1 });
      const start = match.index + cell.index;
      const formula = resolveFormula({ row, column }, content);
      const result = parseResult(attributes, content);
      const end = start + length;
      yield {
        row,
        column,
        start,
        end,
        prefix,
        attributes,
        rowAttributes,
        content,
        formula,
        result,
      };
    }
  }
}

const previousResult = /<!--previous-result( [^>]*)-->/;

/** An empty `<v>` is a result only if the cell's type is string. */
function parseResult(attributes: string, content: string): CellResult | undefined {
  const inline = contentOf(content, 'is');
  if (inline !== undefined) return { type: 'inlineStr', xml: inline };
  const type = attribute(attributes, 't') ?? 'n';
  const xml = contentOf(content, 'v');
  if (xml || (xml === '' && type === 'str')) return { type, xml };
  const previous = previousResult.exec(content)?.[1];
  if (previous === undefined) return undefined;
  return {
    type: attribute(previous, 't') ?? 'n',
    xml: unescapeXml(attribute(previous, 'v') ?? ''),
  };
}

/**
 * Returns the XML of a formula cell without its outdated result. LibreOffice ignores
 * `fullCalcOnLoad` and Excel's Protected View doesn't calculate, so the result must be removed. It
 * moves into an XML comment that only `parseCells` reads, so the course still sees the same roster
 * as before the export. Spreadsheet applications drop the comment when they save the new result.
 */
export function clearResult({ prefix, attributes, content, result }: StoredCell): string {
  const formula = elements('f').exec(content)?.[0] ?? '';
  const comment = result
    ? `<!--previous-result t="${escapeXml(result.type)}" v="${escapeXml(result.xml)}"-->`
    : '';
  return `<${prefix}c${withoutAttribute(attributes, 't')}>${formula}${comment}</${prefix}c>`;
}

/**
 * Returns a function that resolves each cell's formula. Only the first cell of a shared formula
 * (identified by `si`) or an array formula (covering `ref`) stores its text, so it must be called
 * in cell order.
 */
function createFormulaResolver(): (cell: Position, content: string) => string | undefined {
  const shared = new Map<string | undefined, { cell: Position; text: string }>();
  let arrays: { range: Range; text: string }[] = [];
  return (cell, content) => {
    const [element, , attributes = '', escaped = ''] = elements('f').exec(content) ?? [];
    const text = unescapeXml(escaped);
    if (attribute(attributes, 't') === 'shared') {
      const id = attribute(attributes, 'si');
      if (text) shared.set(id, { cell, text });
      const origin = shared.get(id);
      return origin ? moveFormula(origin.text, origin.cell, cell) : '';
    }
    const ref = attribute(attributes, 'ref');
    if (ref) {
      arrays = arrays.filter(({ range }) => range.last.row >= cell.row);
      arrays.push({ range: parseRange(ref), text });
    }
    return text || (arrays.find(({ range }) => contains(range, cell))?.text ?? (element && ''));
  };
}
