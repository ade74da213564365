const patterns = new Map<string, RegExp>();

/** Compiles each pattern once, because a sheet needs the same few for every cell. */
function compile(key: string, create: () => RegExp): RegExp {
  if (!patterns.has(key)) patterns.set(key, create());
  const pattern = patterns.get(key)!;
  pattern.lastIndex = 0;
  return pattern;
}

/**
 * Returns a pattern for elements with this name and any namespace prefix. It captures the prefix,
 * the attributes and the content. An unclosed element runs to the end of the text, which keeps the
 * search linear in damaged files.
 */
export function elements(name: string): RegExp {
  return compile(`<${name}`, () => {
    const attributes = String.raw`(?:\s+[^\s=/<>]+\s*=\s*(?:"[^"<]*"|'[^'<]*'))*`;
    const content = String.raw`(.*?)(?:</\1${name}\s*>|$)`;
    return new RegExp(String.raw`<([\w.-]+:|)${name}(${attributes})\s*(?:/>|>${content})`, 'gs');
  });
}

/** Returns the attribute string of each element with this name. */
export function listElements(xml: string, name: string): string[] {
  return Array.from(xml.matchAll(elements(name)), (match) => match[2]!);
}

/** Returns an attribute's raw value, without unescaping it. */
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

/** A cell's one-based row and column. */
export interface Position {
  readonly row: number;
  readonly column: number;
}

/** Parses an address such as `C7` into a one-based row and column. */
export function parseCellAddress(address: string): Position {
  const letters = [...address.replace(/[^A-Z]/g, '')];
  const column = letters.reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
  return { row: Number(address.replace(/\D/g, '')), column };
}

/** Returns a column's letters: `C` for 3, `AA` for 27. */
export function columnLetters(column: number): string {
  if (column === 0) return '';
  const rest = (column - 1) % 26;
  return columnLetters((column - 1 - rest) / 26) + String.fromCharCode(65 + rest);
}

/** Returns the content of the first element with this name. */
export function contentOf(xml: string, name: string): string | undefined {
  const match = elements(name).exec(xml);
  return match ? (match[3] ?? '') : undefined;
}

/** Returns the content of each element with this name. */
export function listContents(xml: string, name: string): string[] {
  return Array.from(xml.matchAll(elements(name)), (match) => match[3] ?? '');
}

export function isTrue(value: string | undefined): boolean {
  return value === '1' || value === 'true';
}

const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

export function unescapeXml(text: string): string {
  return text.replace(/&(?:#(\d{1,6}|x[\da-fA-F]{1,5})|(\w+));/g, (entity, code, name) =>
    code ? String.fromCodePoint(Number(`0${code}`)) : (entities[name] ?? entity),
  );
}

/** Escapes text so that it is safe in an element, an attribute or a comment. */
export function escapeXml(text: string): string {
  return text.replace(/[&<>"'-]/g, (character) => `&#${character.charCodeAt(0)};`);
}
