import { contains, moveFormula, parseRange, type Range } from './cell-references.ts';
import {
  attribute,
  contentOf,
  elements,
  type Position,
  readAddress,
  unescapeXml,
} from './sheet-xml.ts';

/** A `<c>` element of a worksheet. */
export interface StoredCell extends Position {
  readonly attributes: string;
  readonly content: string;
  /** The formula that computes the cell, without its `=`. Shared and array formulas are resolved. */
  readonly formula: string | undefined;
}

/** Lists the cells of a worksheet. A row or a cell without an `r` attribute follows the previous one. */
export function parseCells(xml: string): StoredCell[] {
  const cells: StoredCell[] = [];
  const resolveFormula = createFormulaResolver();
  let row = 0;
  for (const [, , rowAttributes, rowContent = ''] of xml.matchAll(elements('row'))) {
    row = Number(attribute(rowAttributes!, 'r') ?? row + 1);
    let column = 0;
    for (const [, , attributes = '', content = ''] of rowContent.matchAll(elements('c'))) {
      const address = attribute(attributes, 'r');
      ({ row, column } = address ? readAddress(address) : { row, column: column + 1 });
      const formula = resolveFormula({ row, column }, content);
      cells.push({ row, column, attributes, content, formula });
    }
  }
  return cells;
}

/** Only the first cell of a shared or an array formula stores its text, so cells must be resolved in order. */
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

/** Whether a cell is a formula without a cached result. An empty `<v>` is a result only if the cell's type is string. */
export function isUncalculated({ formula, attributes, content }: StoredCell): boolean {
  if (formula === undefined) return false;
  const value = contentOf(content, 'v') ?? contentOf(content, 'is');
  return value === undefined || (value === '' && attribute(attributes, 't') !== 'str');
}
