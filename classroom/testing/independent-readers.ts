// Reads our exports as other programs would, without any of our own parsing code.
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { type Ast, type ParseTreeResult, parseHtml, parseXml } from 'angular-html-parser';
import { parse } from 'csv-parse/sync';
import { expect } from 'vitest';
import { type Entry, fromBuffer, type ZipFile } from 'yauzl';
import { asPrintable } from './arbitrary-text.ts';

type Data = string | Uint8Array;

/** Decodes a file's bytes, and throws if they aren't valid UTF-8. */
export function readText(data: Data): string {
  return new TextDecoder('utf-8', { fatal: true }).decode(Buffer.from(data));
}

/**
 * Parses CSV like a spreadsheet or Python, where any unquoted line break ends a row. By default,
 * csv-parse only accepts the kind that it sees first. Throws if the rows differ in length.
 */
export function readCsv(data: Data, delimiter: string | string[] = ','): string[][] {
  return parse(readText(data), { delimiter, record_delimiter: ['\r\n', '\n', '\r'] });
}

/**
 * Reads a table that we created into one object per row. Checks that no cell is a formula or too
 * long for Excel, and that LibreOffice, which splits at three separators by default, would agree.
 */
export function readCsvRecords(data: Data): Record<string, string>[] {
  const rows = readCsv(data);
  expect(readCsv(data, [',', ';', '\t'])).toEqual(rows);
  expect(rows.flat().filter((cell) => isFormula(cell) || cell.length > 32_767)).toEqual([]);
  const [header, ...lines] = rows;
  return lines.map((cells) => Object.fromEntries(header!.map((name, i) => [name, cells[i]!])));
}

export function isFormula(cell: string): boolean {
  return /^[=+@＝-]/.test(cell.trimStart()) && Number.isNaN(Number(cell));
}

/** Checks that a cell holds this text, apart from a formula's apostrophe and the cut of a long text. */
export function expectCell(cell: string | undefined, text: string): void {
  const printable = asPrintable(text);
  const expected = isFormula(printable) ? `'${printable}` : printable;
  if (expected.length <= 32_767) expect(cell).toBe(expected);
  else expect(cell).toBe(`${expected.slice(0, Math.max(32_000, cell!.length - 9))}... (cut)`);
}

/** An HTML or XML element. */
export interface Element {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** All the text inside it. Code is marked with backticks. */
  readonly text: string;
  /** All the elements inside it, in document order. */
  readonly descendants: readonly Element[];
}

/** Parses HTML. Throws if a tag is malformed or misplaced. */
export function readHtml(data: Data): Element {
  return toDocument(parseHtml(readText(data)));
}

/** Parses XML, and rejects the characters that XML 1.0 forbids. */
export function readXml(data: Data): Element {
  const text = readText(data);
  expect(text).not.toMatch(/[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u);
  return toDocument(parseXml(text));
}

export function findAll({ descendants }: Element, name: string): Element[] {
  return descendants.filter((element) => element.name === name);
}

function toDocument({ rootNodes, errors }: ParseTreeResult): Element {
  expect(errors.map(({ msg }) => msg)).toEqual([]);
  return toElement('', [], rootNodes);
}

function toElement(name: string, attrs: Ast.Attribute[], nodes: Ast.Node[]): Element {
  const children = nodes.flatMap((node): (string | Element)[] => {
    if (node.kind === 'element') return [toElement(node.name, node.attrs, node.children)];
    return node.kind === 'text' ? [node.value] : [];
  });
  const text = children.map((child) => (typeof child === 'string' ? child : child.text)).join('');
  return {
    name,
    attributes: Object.fromEntries(attrs.map(({ name, value }) => [name, value])),
    text: name === 'code' ? `\`${text}\`` : text,
    descendants: children.flatMap((child) =>
      typeof child === 'string' ? [] : [child, ...child.descendants],
    ),
  };
}

/** Lists a zip archive's files with their contents. Throws if a path leads outside of it. */
export async function unzip(data: Data): Promise<[string, Buffer][]> {
  const zip = await promisify<Buffer, ZipFile>(fromBuffer)(Buffer.from(data));
  const entries: Entry[] = [];
  await new Promise((end, fail) =>
    zip
      .on('entry', (entry) => entries.push(entry))
      .on('end', end)
      .on('error', fail),
  );
  const open = promisify<Entry, NodeJS.ReadableStream>(zip.openReadStream.bind(zip));
  return Promise.all(
    entries.map(async (entry) => [entry.fileName, await buffer(await open(entry))]),
  );
}
