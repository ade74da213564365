import { parseAllDocuments } from 'yaml';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { SideFile } from '../intake/side-file.ts';
import { countColumnNames } from '../tables/column-kinds.ts';
import { readTable } from '../tables/table.ts';

/** One value in a file: a cell of a table, a leaf of JSON, a line of a text. */
export interface Field {
  /** Its column, its key, or what stands before its colon; empty where there is none. */
  readonly label: string;
  readonly value: string;
  /** The texts that can tell whom it is about, the nearest first: its row, or the objects around it. */
  readonly around: readonly (readonly string[])[];
}

/** The values of any text file. It knows forms of files, and no platform. */
export function readFields(name: string, text: string): Field[] {
  const fields =
    (/\.(?:[ct]sv|xls[xm])$/i.test(name) && readRows(name, text)) ||
    ((/\.ya?ml$/i.test(name) || /^\s*[[{]/.test(text)) && readTrees(() => parseTrees(text))) ||
    (/<table/i.test(text) && readHtmlRows(text)) ||
    readLines(/<\/\w+>|\/>/.test(text) ? withoutTags(text) : text);
  return fields.filter(({ value }) => value !== '');
}

/** The cells of a field's row, its line, or the values of its JSON object. */
export function rowOf({ around }: Field): readonly string[] {
  return around[around.length > 2 ? 1 : 0] ?? [];
}

/** A learner's file can be a long log, or be made to waste time. Of a long text, the first and the last lines are searched. */
export function keepEnds(text: string | null): string {
  if (text === null || text.length <= 12_000) return text ?? '';
  const [head, tail] = [text.slice(0, 10_000), text.slice(-2000)];
  return `${head.slice(0, head.lastIndexOf('\n') + 1)}${tail.replace(/.*/, '')}`;
}

/** The same for fields. JSON is quick to read, and needs all of its text. */
export function readOwnFields({ name, text }: SideFile): Field[] {
  const fields = readTrees(() => [JSON.parse(text ?? '')]) ?? readFields(name, keepEnds(text));
  return fields.filter(({ value }, at) => value !== '' && (at < 150 || at >= fields.length - 20));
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
  const plain = (cell: string) => cell.replace(/<[^<>]*>|&nbsp;/g, ' ').trim();
  const rows = text.split(/<tr[^<>]*>/i).map((row) => row.split(/<t[dh][^<>]*>/i).map(plain));
  return fieldsOfRows(rows.slice(1));
}

/** A first row with a time or a long number in it is no header. */
function fieldsOfRows(rows: readonly (readonly string[])[]): Field[] {
  const [first = []] = rows;
  const hasHeader = countColumnNames(first) > 0 || !first.some((cell) => /\d{4}|\d:\d/.test(cell));
  return rows.slice(Number(hasHeader)).flatMap((cells) =>
    cells.map((value, at) => {
      return { label: (hasHeader && first[at]) || `column ${at + 1}`, value, around: [cells] };
    }),
  );
}

function readTrees(parse: () => unknown[]): Field[] | null {
  try {
    return parse().flatMap((tree) => walkTree(tree, '', [], new Set()));
  } catch {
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

/** With aliases, a tree of YAML can hold itself. */
function walkTree(
  node: unknown,
  label: string,
  around: Field['around'],
  seen: Set<object>,
): Field[] {
  if (!isBranch(node)) return [{ label, value: String(node ?? ''), around }];
  if (seen.has(node) || around.length > 60) return [];
  seen.add(node);
  if (Array.isArray(node)) return node.flatMap((one) => walkTree(one, label, around, seen));
  // Whose a record is can stand one level below: `{ "user": { "login": "ann" }, "at": ... }`.
  const own = Object.values(node).flatMap((one) => (isBranch(one) ? [] : [String(one)]));
  const below = Object.values(node).flatMap((one) => listLeaves(one, 2));
  return Object.entries(node).flatMap(([key, one]) =>
    walkTree(one, key.replace(/^:/, ''), [[key], own, below, ...around], seen),
  );
}

function listLeaves(node: unknown, depth: number): string[] {
  if (!isBranch(node)) return [String(node)];
  return depth === 0 ? [] : Object.values(node).flatMap((one) => listLeaves(one, depth - 1));
}

/** `<at zone="UTC">noon</at>` becomes the lines `zone: UTC` and `at: noon`. */
function withoutTags(text: string): string {
  return text.replace(
    /(?:(?<!\s)\s+)?<(\/?)([\w:?!-]+)(?![\w:?!-])([^<>]*)>\s*/g,
    (_, closes, tag, rest: string) => {
      const attributes = [...rest.matchAll(/\s([\w:-]+)="([^"]*)"/g)];
      const lines = attributes.map(([, name, value]) => `\n${name}: ${value}`).join('');
      return closes || /^(?:b|i|em|strong|span|a)$/i.test(tag) ? ' ' : `${lines}\n${tag}: `;
    },
  );
}

/** A record ends at an empty line, and where a label comes again. */
function readLines(text: string): Field[] {
  let [record, labels] = [[] as string[], new Set<string>()];
  return text.split(/\r\n?|\n/).map((line) => {
    const [, label = '', value = line] = /^\s*([^\d:=：]{1,40})[:=：](?!\/\/)(.*)/.exec(line) ?? [];
    if (line.trim() === '' || (label !== '' && labels.has(label)))
      [record, labels] = [[], new Set()];
    record.push(line);
    labels.add(label);
    return {
      label: label.replace(/^[\s'"-]+|[\s'"]+$/g, ''),
      value: value.trim(),
      around: [[line], record],
    };
  });
}
