const patterns = new Map<string, RegExp>();

/** Compiles each pattern once, because a sheet needs the same few for every cell. */
function compile(key: string, create: () => RegExp): RegExp {
  if (!patterns.has(key)) patterns.set(key, create());
  const pattern = patterns.get(key)!;
  pattern.lastIndex = 0;
  return pattern;
}

/**
 * Finds the elements of a name, with any prefix. The groups are the prefix, the attributes and the content.
 * An unclosed element runs to the end of the text, which keeps the search linear in damaged files.
 */
export function elements(name: string): RegExp {
  return compile(`<${name}`, () => {
    const attributes = String.raw`(?:\s+[^\s=/<>]+\s*=\s*(?:"[^"<]*"|'[^'<]*'))*`;
    const content = String.raw`(.*?)(?:</\1${name}\s*>|$)`;
    return new RegExp(String.raw`<([\w.-]+:|)${name}(${attributes})\s*(?:/>|>${content})`, 'gs');
  });
}

/** The attributes of each element of a name. */
export function listElements(xml: string, name: string): string[] {
  return Array.from(xml.matchAll(elements(name)), (found) => found[2]!);
}

/** The value of an attribute, as the file spells it. */
export function attribute(attributes: string, name: string): string | undefined {
  return attributePattern(name).exec(attributes)?.[2];
}

export function withoutAttribute(attributes: string, name: string): string {
  return attributes.replace(attributePattern(name), '');
}

function attributePattern(name: string): RegExp {
  return compile(
    name,
    () => new RegExp(String.raw`\s(?:(?!xmlns)\w+:)?${name}\s*=\s*(["'])(.*?)\1`, 's'),
  );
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

/** The content of the first element of a name. */
export function contentOf(xml: string, name: string): string | undefined {
  const found = elements(name).exec(xml);
  return found ? (found[3] ?? '') : undefined;
}

/** The content of each element of a name. */
export function listContents(xml: string, name: string): string[] {
  return Array.from(xml.matchAll(elements(name)), (found) => found[3] ?? '');
}

export function isTrue(value: string | undefined): boolean {
  return value === '1' || value === 'true';
}

const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

export function unescapeXml(text: string): string {
  return text.replace(/&(?:#(\d{1,6}|x[\da-fA-F]{1,5})|(\w+));/g, (whole, code, name) =>
    code ? String.fromCodePoint(Number(`0${code}`)) : (entities[name] ?? whole),
  );
}

/** Escapes text so that it is safe in an element, an attribute or a comment. */
export function escapeXml(text: string): string {
  return text.replace(/[&<>"'-]/g, (character) => `&#${character.charCodeAt(0)};`);
}
