// Defines "the same code": two sources are the same if a formatter such as Prettier could turn one
// into the other. Links to upstream files don't count either, because older stubs don't have them.
import { findOptionalPunctuation } from './optional-punctuation.ts';
import { scanTokens, type Token } from './scan-tokens.ts';

/** What else to ignore, besides formatting. */
interface CompareOptions {
  readonly ignoreComments?: boolean;
  /**
   * Ignores comments, all parentheses and commas, and the quotes and spaces in literals. Code that
   * differs in those may behave differently, but it's still a copy.
   */
  readonly loose?: boolean;
}

/** A token, or one line of it, spelled the same way however the code was formatted. */
export interface CodeToken {
  readonly text: string;
  /** Zero-based. */
  readonly line: number;
  /** Whether it may be added or removed without making the code different. */
  readonly isFormatting: boolean;
}

const sourceLink = /^[ \t]*(?:\*|\/\/) https:\/\/github\.com\/\S+\/blob\/\S+\r?\n/gm;

/** Removes comment lines that contain only a link to an upstream file. */
export function removeSourceLinks(code: string): string {
  return code.replace(sourceLink, '');
}

/** Checks whether two sources differ only in formatting. */
export function isSameCode(a: string, b: string, options: CompareOptions = {}): boolean {
  if (a === b) return true;
  // Scan lazily and stop at the first difference, because this runs for every file in a class.
  const tokensOfB = scanComparedTokens(b, options);
  for (const text of scanComparedTokens(a, options)) {
    if (text !== tokensOfB.next().value) return false;
  }
  return tokensOfB.next().done === true;
}

/** Yields the tokens that `isSameCode` compares. */
export function scanComparedTokens(code: string, options: CompareOptions): Generator<string> {
  if (options.loose) return scanLooseTokens(code);
  return scanStrictTokens(options.ignoreComments ? code : removeSourceLinks(code), options);
}

function* scanStrictTokens(code: string, { ignoreComments }: CompareOptions): Generator<string> {
  for (const { tokens, optional } of scanStatements(code)) {
    for (const token of tokens) {
      if (token.kind === 'comment' ? !ignoreComments : !optional.has(token)) yield normalize(token);
    }
  }
}

function* scanLooseTokens(code: string): Generator<string> {
  let previous = '';
  for (const { kind, text } of scanTokens(code)) {
    if (kind === 'comment' || /^[(),;]/.test(text)) continue;
    if (kind === 'word') yield text;
    else if (kind !== 'punctuation') yield text.replace(/\\?['"`]/g, "'").replace(/\s/g, '');
    else if (text !== '|' || !/^[=:<]$/.test(previous)) yield* text;
    previous = text;
  }
}

/** Lists every token with its line, including those that `isSameCode` skips. */
export function listCodeTokens(code: string): CodeToken[] {
  const listed: CodeToken[] = [];
  let line = 0;
  let position = 0;
  for (const { tokens, optional } of scanStatements(code)) {
    for (const token of tokens) {
      for (; position < token.offset; position += 1) {
        if (code[position] === '\n') line += 1;
      }
      for (const [index, text] of normalize(token).split('\n').entries()) {
        const isBlankOrLink =
          token.kind === 'comment' && removeSourceLinks(`${text}\n`).length <= 1;
        listed.push({
          text,
          line: line + index,
          isFormatting: isBlankOrLink || optional.has(token),
        });
      }
    }
  }
  return listed;
}

/** Groups tokens into short runs whose punctuation can be judged without reading any further. */
function* scanStatements(code: string): Generator<{ tokens: Token[]; optional: Set<Token> }> {
  const pending: Token[] = [];
  const flush = () => {
    const optional = findOptionalPunctuation(pending.filter(({ kind }) => kind !== 'comment'));
    return { tokens: pending.splice(0), optional };
  };
  let openParens = 0;
  for (const token of scanTokens(code)) {
    pending.push(token);
    if (token.text === '(') openParens += 1;
    if (token.text === ')') openParens -= 1;
    if (openParens <= 0 && (token.text === ';' || token.text === '}')) yield flush();
  }
  yield flush();
}

/** A formatter may indent a comment, requote a string and change line endings, but no more. */
function normalize({ kind, text }: Token): string {
  if (kind === 'word' || kind === 'punctuation') return text;
  if (kind === 'comment')
    return text
      .split('\n')
      .map((line) => line.trim())
      .join('\n');
  const withLf = text.replaceAll('\r\n', '\n');
  return kind === 'string' ? `'${withLf.slice(1, -1).replace(/\\(['"])|(\\.)/g, '$1$2')}'` : withLf;
}
