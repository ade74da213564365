import { parseAllDocuments } from 'yaml';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { countColumnNames } from '../../inputs/tables/column-kinds.ts';
import { readTable } from '../../inputs/tables/table.ts';
import type { SideFile } from '../../uploads/unpacking/side-file.ts';

/** One value in a file: a table cell, a JSON leaf or a line of text. */
export interface Field {
  /** The column, key or text before the colon. Empty if there's none. */
  readonly label: string;
  readonly value: string;
  /**
   * The surrounding text that may show who the value is about, closest first: its row, or its
   * enclosing objects.
   */
  readonly contexts: readonly (readonly string[])[];
}

/**
 * Extracts the values from any text file, using the first format that fits: a table, JSON or YAML,
 * an HTML table, or `label: value` lines. It knows nothing about specific platforms.
 */
export function readFields(name: string, text: string): Field[] {
  const fields =
    (/\.(?:[ct]sv|xls[xm])$/i.test(name) && readRows(name, text)) ||
    ((/\.ya?ml$/i.test(name) || /^\s*[[{]/.test(text)) && readTrees(() => parseTrees(text))) ||
    (/<table/i.test(text) && readHtmlRows(text)) ||
    readLines(/<\/\w+>|\/>/.test(text) ? tagsToLines(text) : text);
  return fields.filter(({ value }) => value !== '');
}

/**
 * Returns the cells of a field's row, its line, or the values of its JSON object. Only JSON and
 * YAML fields have more than two contexts: the key, the object's own values, its nested values, and
 * then the same for each parent.
 */
export function rowOf({ contexts }: Field): readonly string[] {
  return contexts[contexts.length > 2 ? 1 : 0] ?? [];
}

/**
 * Keeps only the first and last lines of a long text, since a student's file may be a long log or
 * be crafted to waste time.
 */
export function truncateMiddle(text: string | null): string {
  if (text === null || text.length <= 12_000) return text ?? '';
  const head = text.slice(0, 10_000);
  const tail = text.slice(-2000);
  return `${head.slice(0, head.lastIndexOf('\n') + 1)}${tail.replace(/.*/, '')}`;
}

/**
 * Reads only the first and last fields of a student's file. JSON is parsed in full, because that's
 * fast and it can't be truncated.
 */
export function readSubmittedFields({ name, text }: SideFile): Field[] {
  const fields =
    readTrees(() => [JSON.parse(text ?? '')]) ?? readFields(name, truncateMiddle(text));
  return fields.filter(
    ({ value }, index) => value !== '' && (index < 150 || index >= fields.length - 20),
  );
}

function readRows(name: string, text: string): Field[] | null {
  try {
    const { header, rows } = readTable(Buffer.from(text), name, countColumnNames);
    return fieldsOfRows([header, ...rows.map(({ cells }) => cells)]);
  } catch (error) {
    if (error instanceof ClassInputError) return null;
    throw error;
  }
}

function readHtmlRows(text: string): Field[] {
  const stripTags = (cell: string) => cell.replace(/<[^<>]*>|&nbsp;/g, ' ').trim();
  const rows = text.split(/<tr[^<>]*>/i).map((row) => row.split(/<t[dh][^<>]*>/i).map(stripTags));
  return fieldsOfRows(rows.slice(1));
}

/** A first row that contains a time or a long number isn't a header. */
function fieldsOfRows(rows: readonly (readonly string[])[]): Field[] {
  const [first = []] = rows;
  const hasHeader = countColumnNames(first) > 0 || !first.some((cell) => /\d{4}|\d:\d/.test(cell));
  return rows.slice(Number(hasHeader)).flatMap((cells) =>
    cells.map((value, index) => {
      return {
        label: (hasHeader && first[index]) || `column ${index + 1}`,
        value,
        contexts: [cells],
      };
    }),
  );
}

function readTrees(parse: () => unknown[]): Field[] | null {
  try {
    return parse().flatMap((tree) => walkTree(tree, '', [], new Set()));
  } catch {
    // It isn't JSON or YAML, so the caller reads it as plain text.
    return null;
  }
}

function parseTrees(text: string): unknown[] {
  try {
    return [JSON.parse(text)];
  } catch {
    return [...parseAllDocuments(text, { schema: 'failsafe', uniqueKeys: false })].map(
      (document) => {
        if (document.errors[0]) throw document.errors[0];
        return document.toJS();
      },
    );
  }
}

const isBranch = (node: unknown): node is object => typeof node === 'object' && node !== null;

/** Flattens a JSON or YAML tree into fields. `seen` guards against cycles from YAML aliases. */
function walkTree(
  node: unknown,
  label: string,
  contexts: Field['contexts'],
  seen: Set<object>,
): Field[] {
  if (!isBranch(node)) return [{ label, value: String(node ?? ''), contexts }];
  if (seen.has(node) || contexts.length > 60) return [];
  seen.add(node);
  if (Array.isArray(node)) return node.flatMap((child) => walkTree(child, label, contexts, seen));
  // A record's owner may be one level down: `{ "user": { "login": "ann" }, "at": ... }`.
  const ownValues = Object.values(node).flatMap((child) =>
    isBranch(child) ? [] : [String(child)],
  );
  const nestedValues = Object.values(node).flatMap((child) => listLeaves(child, 2));
  return Object.entries(node).flatMap(([key, child]) =>
    walkTree(child, key.replace(/^:/, ''), [[key], ownValues, nestedValues, ...contexts], seen),
  );
}

function listLeaves(node: unknown, depth: number): string[] {
  if (!isBranch(node)) return [String(node)];
  return depth === 0 ? [] : Object.values(node).flatMap((child) => listLeaves(child, depth - 1));
}

/** Converts `<at zone="UTC">noon</at>` to the lines `zone: UTC` and `at: noon`. */
function tagsToLines(text: string): string {
  return text.replace(
    /(?:(?<!\s)\s+)?<(\/?)([\w:?!-]+)(?![\w:?!-])([^<>]*)>\s*/g,
    (_, isClosing, tag, rest: string) => {
      const attributes = [...rest.matchAll(/\s([\w:-]+)="([^"]*)"/g)];
      const lines = attributes.map(([, name, value]) => `\n${name}: ${value}`).join('');
      return isClosing || /^(?:b|i|em|strong|span|a)$/i.test(tag) ? ' ' : `${lines}\n${tag}: `;
    },
  );
}

/** Reads `label: value` lines. A record ends at a blank line or when a label repeats. */
function readLines(text: string): Field[] {
  let record = [] as string[];
  let labels = new Set<string>();
  return text.split(/\r\n?|\n/).map((line) => {
    const [, label = '', value = line] = /^\s*([^\d:=：]{1,40})[:=：](?!\/\/)(.*)/.exec(line) ?? [];
    if (line.trim() === '' || (label !== '' && labels.has(label)))
      [record, labels] = [[], new Set()];
    record.push(line);
    labels.add(label);
    return {
      label: label.replace(/^[\s'"-]+|[\s'"]+$/g, ''),
      value: value.trim(),
      contexts: [[line], record],
    };
  });
}
