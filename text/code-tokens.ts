/** A token of TypeScript source. */
export interface CodeToken {
  readonly text: string;
  /** Zero-based. */
  readonly line: number;
  /**
   * Whether a formatter may add or remove it: a comma, a semicolon, a parenthesis that doesn't
   * start a call, or a union's leading `|`.
   */
  readonly isFormatting: boolean;
}

const tokenPattern =
  /\/\/.*|\/\*[\s\S]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\[\s\S]|[^`\\])*`|[\p{ID_Continue}$]+|\S|\n/gu;

/** Splits code into tokens, including comments. Drops whitespace and normalizes quotes. */
export function listCodeTokens(code: string): CodeToken[] {
  return [...scanTokens(code)];
}

function* scanTokens(code: string): Generator<CodeToken> {
  let line = 0;
  let last = '';
  for (const { 0: piece, index: at } of code.matchAll(tokenPattern))
    for (const [index, part] of piece.split('\n').entries()) {
      if (index > 0) line += 1;
      const text = /^['"`]/.test(piece) ? part.trim().replace(/\\?['"]/g, "'") : part.trim();
      const isLeading = text === '|' && /^[=:<]$/.test(last);
      const isCall = text === '(' && /\w/.test(code[at - 1] ?? '');
      if (text === '') continue;
      last = text;
      yield { text, line, isFormatting: isLeading || (/^[(),;]$/.test(text) && !isCall) };
    }
}

/**
 * Removes comment lines that contain only a link to an upstream file. Older stubs and reference
 * solutions don't have them.
 */
export function removeSourceLinks(code: string): string {
  return code.replace(/^[ \t]*(?:\*|\/\/) https:\/\/github\.com\/\S+\/blob\/\S+\r?\n/gm, '');
}

/** Checks whether two sources differ only in comments and formatting. */
export function isSameIgnoringComments(a: string, b: string): boolean {
  return isSameCode(removeComments(a), removeComments(b));
}

/** Replaces each comment with a space. */
export function removeComments(code: string): string {
  return code.replace(tokenPattern, (piece) => (/^\/[/*]/.test(piece) ? ' ' : piece));
}

/**
 * Checks whether two sources differ only in upstream links and in what a formatter such as Prettier
 * would change.
 */
export function isSameCode(a: string, b: string): boolean {
  if (a === b) return true;
  // Scan lazily and stop at the first difference, because this runs for every file in a class.
  const tokensOfB = scanSignificantTokens(b);
  for (const text of scanSignificantTokens(a)) if (text !== tokensOfB.next().value) return false;
  return tokensOfB.next().done === true;
}

function* scanSignificantTokens(code: string): Generator<string> {
  for (const { text, isFormatting } of scanTokens(removeSourceLinks(code)))
    if (!isFormatting) yield text;
}

/**
 * Splits code into tokens, omitting comments and anything that a formatter would add, remove or
 * change.
 */
export function listNormalizedTokens(code: string): string[] {
  const tokens: string[] = [];
  for (const piece of code.match(tokenPattern) ?? []) {
    if (/^(?:\/[/*]|[(),;\n])/.test(piece)) continue;
    if (piece === '|' && /^[=:<]$/.test(tokens.at(-1) ?? '')) continue;
    tokens.push(/^['"`]/.test(piece) ? piece.replace(/\\?['"`]/g, "'").replace(/\s/g, '') : piece);
  }
  return tokens;
}
