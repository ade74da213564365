import { posix } from 'node:path';
import { unzipSync } from 'fflate';

/** The files in an .xlsx archive, by their paths (ECMA-376, part 2). */
export type Parts = Record<string, Uint8Array>;

/** Finds the elements of a name, with any prefix. The groups are the prefix, the attributes and the content. */
export function elements(name: string): RegExp {
  const attributes = String.raw`(?:\s+[^\s=/>]+\s*=\s*(?:"[^"]*"|'[^']*'))*`;
  return new RegExp(String.raw`<(\w+:|)${name}(${attributes})\s*(?:/>|>(.*?)</\1${name}>)`, 'gs');
}

/** The attributes of each element of a name. */
export function listElements(xml: string, name: string): string[] {
  return [...xml.matchAll(elements(name))].map((found) => found[2]!);
}

/** The value of an attribute, as the file spells it. */
export function attribute(attributes: string, name: string): string | undefined {
  return attributePattern(name).exec(attributes)?.[2];
}

export function withoutAttribute(attributes: string, name: string): string {
  return attributes.replace(attributePattern(name), '');
}

function attributePattern(name: string): RegExp {
  return new RegExp(String.raw`\s(?:\w+:)?${name}\s*=\s*(["'])(.*?)\1`, 's');
}

/** The position of a cell. Rows and columns count from 1. */
export interface Position {
  readonly row: number;
  readonly column: number;
}

/** Row and column of `C7`, both from 1. */
export function readAddress(address: string): Position {
  const letters = [...address.replace(/[^A-Z]/g, '')];
  const column = letters.reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
  return { row: Number(address.replace(/\D/g, '')), column };
}

/** `C` for the third column, `AA` for the 27th. */
export function columnLetters(column: number): string {
  if (column === 0) return '';
  const rest = (column - 1) % 26;
  return columnLetters((column - 1 - rest) / 26) + String.fromCharCode(65 + rest);
}

/** A part as text; empty if there is none. */
export function readPart(parts: Parts, path: string): string {
  return Buffer.from(parts[path] ?? []).toString();
}

/** A link from one part to another. `type` is the last word of its URI, which is the same in strict and transitional files. */
export interface Relationship {
  readonly id: string;
  readonly type: string;
  readonly path: string;
}

export function listRelationships(parts: Parts, from: string): Relationship[] {
  const { dir, base } = posix.parse(from);
  const xml = readPart(parts, posix.join(dir, '_rels', `${base}.rels`));
  return listElements(xml, 'Relationship').map((link) => ({
    id: attribute(link, 'Id') ?? '',
    type: posix.basename(attribute(link, 'Type') ?? ''),
    path: posix.resolve('/', dir, unescapeXml(attribute(link, 'Target') ?? '')).slice(1),
  }));
}

/** The XML of the part of a given type that `from` links to; empty if there is none. */
export function readLinkedPart(parts: Parts, from: string, type: string): string {
  const link = listRelationships(parts, from).find((candidate) => candidate.type === type);
  return link ? readPart(parts, link.path) : '';
}

export const workbookPath = 'xl/workbook.xml';

/** The parts of a workbook, and its worksheets in tab order. Chart, dialog and macro sheets hold no tables. */
export function unpackWorkbook(bytes: Uint8Array) {
  const parts: Parts = unzipSync(bytes);
  const links = listRelationships(parts, workbookPath);
  const sheets = listElements(readPart(parts, workbookPath), 'sheet').flatMap((sheet) => {
    const link = links.find(({ id }) => id === attribute(sheet, 'id'));
    const name = unescapeXml(attribute(sheet, 'name') ?? '');
    return link?.type === 'worksheet' ? [{ name, path: link.path }] : [];
  });
  return { parts, sheets };
}

/** The content of the first element of a name. */
export function contentOf(xml: string, name: string): string | undefined {
  const found = elements(name).exec(xml);
  return found ? (found[3] ?? '') : undefined;
}

/** The content of each element of a name. */
export function listContents(xml: string, name: string): string[] {
  return [...xml.matchAll(elements(name))].map((found) => found[3] ?? '');
}

export function isTrue(value: string | undefined): boolean {
  return value === '1' || value === 'true';
}

const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

export function unescapeXml(text: string): string {
  return text.replace(/&(#?)(\w+);/g, (whole, isCode, name) =>
    isCode ? String.fromCodePoint(Number(`0${name}`)) : (entities[name] ?? whole),
  );
}
