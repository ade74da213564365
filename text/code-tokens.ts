/** A piece of TypeScript. */
export interface CodeToken {
  readonly text: string;
  /** Counts from 0. */
  readonly line: number;
  /** Formatters add and remove it: a comma, a semicolon, a parenthesis that begins no call, the `|` before a union. */
  readonly isStyle: boolean;
}

const pieces =
  /\/\/.*|\/\*[\s\S]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\[\s\S]|[^`\\])*`|[\p{ID_Continue}$]+|\S|\n/gu;

/** The words, signs and comments of a text, without spaces, and with one kind of quotes. */
export function listCodeTokens(code: string): CodeToken[] {
  return [...scanTokens(code)];
}

function* scanTokens(code: string): Generator<CodeToken> {
  let line = 0;
  let last = '';
  for (const { 0: piece, index: at } of code.matchAll(pieces))
    for (const [index, part] of piece.split('\n').entries()) {
      if (index > 0) line += 1;
      const text = /^['"`]/.test(piece) ? part.trim().replace(/\\?['"]/g, "'") : part.trim();
      const isLeading = text === '|' && /^[=:<]$/.test(last);
      const isCall = text === '(' && /\w/.test(code[at - 1] ?? '');
      if (text === '') continue;
      last = text;
      yield { text, line, isStyle: isLeading || (/^[(),;]$/.test(text) && !isCall) };
    }
}

/** The code without the lines of comments that have only a link to an upstream file. Older stubs and references have none. */
export function removeSourceLinks(code: string): string {
  return code.replace(/^[ \t]*(?:\*|\/\/) https:\/\/github\.com\/\S+\/blob\/\S+\r?\n/gm, '');
}

/** Whether two texts differ only in their comments and formatting. */
export function isSameIgnoringComments(one: string, other: string): boolean {
  return isSameCode(removeComments(one), removeComments(other));
}

/** Replaces each comment with a space. */
export function removeComments(code: string): string {
  return code.replace(pieces, (piece) => (/^\/[/*]/.test(piece) ? ' ' : piece));
}

/** Whether two texts differ only in links to upstream files, and in what a formatter such as Prettier changes. */
export function isSameCode(one: string, other: string): boolean {
  if (one === other) return true;
  // It ends at the first difference: a class asks this of each file.
  const others = scanPlain(other);
  for (const text of scanPlain(one)) if (text !== others.next().value) return false;
  return others.next().done === true;
}

function* scanPlain(code: string): Generator<string> {
  for (const { text, isStyle } of scanTokens(removeSourceLinks(code))) if (!isStyle) yield text;
}

/** The words and signs of a text, without its comments and without all that a formatter adds, removes or changes. */
export function listBareTokens(code: string): string[] {
  const tokens: string[] = [];
  for (const piece of code.match(pieces) ?? []) {
    if (/^(?:\/[/*]|[(),;\n])/.test(piece)) continue;
    if (piece === '|' && /^[=:<]$/.test(tokens.at(-1) ?? '')) continue;
    tokens.push(/^['"`]/.test(piece) ? piece.replace(/\\?['"`]/g, "'").replace(/\s/g, '') : piece);
  }
  return tokens;
}
