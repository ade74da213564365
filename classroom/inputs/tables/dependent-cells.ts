import {
  type FormulaReference,
  overlaps,
  parseRange,
  parseReferences,
  type Range,
} from './cell-references.ts';
import { decodeText } from './rich-text.ts';
import type { StoredCell } from './sheet-cells.ts';
import { attribute, elements, listElements, type Position, unescapeXml } from './sheet-xml.ts';
import { listRelationships, type Parts, readPart, type Workbook } from './workbook-parts.ts';
import type { Worksheet } from './worksheets.ts';

/** Cells that a formula reads. Without a `sheet`, they may be on any sheet. */
interface Input {
  readonly sheet?: Worksheet;
  readonly range: Range;
}

/** A range that was formatted as a table, which formulas can refer to by name. */
interface NamedTable extends Input {
  readonly name: string;
  readonly columns: readonly string[];
}

/** The input of a formula that can't be analyzed. XFD is Excel's last column. */
const anyCell: Input = { range: parseRange('A:XFD') };

/**
 * Finds the formulas in an .xlsx workbook that depend, directly or indirectly, on the `changed`
 * cells of `sheet`, so that their cached results can be cleared. Each formula's references are
 * resolved to ranges, and formulas that read a changed cell are marked as changed until no more are
 * found. When in doubt, a formula is included.
 */
export function findDependentCells(
  workbook: Workbook,
  sheets: readonly Worksheet[],
  sheet: Worksheet,
  changed: readonly Position[],
): Set<StoredCell> {
  const dirty = new DirtyCells();
  for (const cell of changed) dirty.add(sheet, cell);
  const listInputs = createInputResolver(workbook, sheets);
  let pending = sheets.flatMap((formulaSheet) =>
    formulaSheet.cells.flatMap((cell) =>
      cell.formula === undefined
        ? []
        : [{ formulaSheet, cell, inputs: listInputs(cell.formula, formulaSheet) }],
    ),
  );
  const dependents = new Set<StoredCell>();
  for (let previousSize = -1; previousSize < dependents.size;) {
    previousSize = dependents.size;
    for (const { formulaSheet, cell, inputs } of pending) {
      if (!inputs.some((input) => dirty.overlaps(input))) continue;
      dirty.add(formulaSheet, cell);
      dependents.add(cell);
    }
    // Alternating the direction resolves a long chain in one pass, whether it runs up or down.
    pending = pending.filter(({ cell }) => !dependents.has(cell)).reverse();
  }
  return dependents;
}

/** Tracks changed cells as one span of rows per column. */
class DirtyCells {
  readonly #spans = new Map<string, Required<Input>>();

  add(sheet: Worksheet, cell: Position): void {
    const key = `${sheet.part}!${cell.column}`;
    const { first = cell, last = cell } = this.#spans.get(key)?.range ?? {};
    const range = {
      first: cell.row < first.row ? cell : first,
      last: cell.row > last.row ? cell : last,
    };
    this.#spans.set(key, { sheet, range });
  }

  overlaps({ sheet, range }: Input): boolean {
    for (const span of this.#spans.values()) {
      if ((sheet ?? span.sheet) === span.sheet && overlaps(span.range, range)) return true;
    }
    return false;
  }
}

function createInputResolver(
  { parts, main }: Workbook,
  sheets: readonly Worksheet[],
): (formula: string, formulaSheet: Worksheet) => Input[] {
  const tables = sheets.flatMap((sheet) => listTables(parts, sheet));
  const definitions = Array.from(
    main.xml.matchAll(elements('definedName')),
    ([, , attributes, formula = '']) => ({
      name: readName(attributes!, 'name'),
      formula: unescapeXml(formula),
    }),
  );

  // `formulaSheet` is undefined inside a defined name. `seen` holds the names that are already
  // expanded.
  function listInputs(
    formula: string,
    formulaSheet?: Worksheet,
    seen = new Set<string>(),
  ): Input[] {
    // The cells of a what-if table have a formula element without text.
    const references = formula === '' ? undefined : parseReferences(formula);
    return references?.flatMap((reference) => resolve(reference, formulaSheet, seen)) ?? [anyCell];
  }

  function resolve(
    reference: FormulaReference,
    formulaSheet: Worksheet | undefined,
    seen: Set<string>,
  ): Input[] {
    if (reference.range) {
      // In a defined name, a reference without `$` moves with the cell that uses the name.
      if (!formulaSheet && /(?:^|:)[^$]|[a-z]\d/i.test(reference.range)) return [anyCell];
      const sheetName = reference.sheet?.toLowerCase();
      const sheet = sheetName
        ? sheets.find(({ name }) => name.toLowerCase() === sheetName)
        : formulaSheet;
      return [{ ...(sheet && { sheet }), range: parseRange(reference.range) }];
    }
    const name = reference.name?.toLowerCase() ?? '';
    const table = tables.find((candidate) => candidate.name === name);
    if (table) return [selectColumns(table, reference.columns)];
    if (reference.columns) return [anyCell];
    if (seen.has(name)) return [];
    seen.add(name);
    return definitions
      .filter((definition) => definition.name === name)
      .flatMap(({ formula }) => listInputs(formula, undefined, seen));
  }

  return listInputs;
}

function listTables(parts: Parts, sheet: Worksheet): NamedTable[] {
  const links = listRelationships(parts, sheet.part).filter(({ type }) => type === 'table');
  return links.map(({ path }) => {
    const xml = readPart(parts, path);
    const [table = ''] = listElements(xml, 'table');
    return {
      sheet,
      range: parseRange(attribute(table, 'ref') ?? ''),
      name: readName(table, 'displayName'),
      columns: listElements(xml, 'tableColumn').map((column) => readName(column, 'name')),
    };
  });
}

/** Returns the part of a table that a selector such as `[[#This Row],[Week 1]:[Week 3]]` covers. */
function selectColumns(table: NamedTable, selector = ''): Input {
  const indexes = Array.from(selector.matchAll(/\[(?!#)((?:'.|[^[\]'])+)\]/g), ([, name]) =>
    table.columns.indexOf(name!.replace(/'(.)/g, '$1').toLowerCase()),
  );
  if (indexes.length === 0 || indexes.includes(-1)) return table;
  const { first, last } = table.range;
  const range = {
    first: { row: first.row, column: first.column + Math.min(...indexes) },
    last: { row: last.row, column: first.column + Math.max(...indexes) },
  };
  return { ...table, range };
}

/** Names in formulas are case-insensitive. */
function readName(attributes: string, name: string): string {
  return decodeText(attribute(attributes, name) ?? '').toLowerCase();
}
