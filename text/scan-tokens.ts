// The tokenizer for TypeScript. Unlike a parser, it accepts unfinished code, takes linear time on
// any input, and costs nothing to load.

/** A token of TypeScript source. */
export interface Token {
  /** A template is split around its `${}` expressions, and each part includes its delimiters. */
  readonly kind: 'comment' | 'string' | 'word' | 'template' | 'regex' | 'punctuation';
  readonly text: string;
  readonly offset: number;
  /** If true, a `/` divides, a `-` subtracts and a `(` calls. */
  readonly followsOperand: boolean;
}

interface ScanOptions {
  /**
   * Recognizes no regular expressions, operators or nested templates. That misreads some code, so
   * it's only for stored hashes, which must never change.
   */
  readonly flat?: boolean;
}

// Closing delimiters are optional, so that no pattern fails after a long scan. `>>` is two tokens,
// because it may close two lists of type arguments. Anything beyond ASCII counts as a letter,
// because Unicode's classes are slow to compile.
const plainToken =
  /\s*((\/\/.*|^#!.*|\/\*[\s\S]*?(?:\*\/|$))|('(?:\\\r?[\s\S]|[^'\\\n])*'?|"(?:\\\r?[\s\S]|[^"\\\n])*"?)|((?:[\w$]+|[^\s -~])+)|([-+*&|?])\5|\.\.\.|\?\.(?!\d)|=>|[=!]==|[=!<>]=|\S)/y;
const flatToken =
  /\s*((\/\/.*|\/\*[\s\S]*?\*\/)|('(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\[\s\S]|[^`\\])*`)|([\w$]+)|\S)/y;
const templatePart = /[`}](?:\\[\s\S]|\$(?!\{)|[^`\\$])*(?:`|\$\{)?/y;
const regexLiteral = /\/(?:\\.|\[(?:\\.|[^\]\\\n])*\]?|[^/\\\n])*\/?/y;

const keywordBeforeOperand =
  /^(?:await|case|default|delete|do|else|in|instanceof|new|of|return|throw|typeof|void|yield)$/;

/** Splits code into tokens, without the whitespace between them. */
export function* scanTokens(code: string, { flat = false }: ScanOptions = {}): Generator<Token> {
  const matchAt = (pattern: RegExp, position: number) => {
    pattern.lastIndex = position;
    return pattern.exec(code);
  };
  const openBraces: ('block' | 'template')[] = [];
  const tokensBeforeParens: string[] = [];
  let position = 0;
  let previous = '';
  let followsOperand = false;
  for (;;) {
    const match = matchAt(flat ? flatToken : plainToken, position);
    if (!match) return;
    let text = match[1]!;
    let kind = getKind(match);
    const offset = position + match[0].length - text.length;
    if (!flat && (text === '`' || (text === '}' && openBraces.pop() === 'template')))
      kind = 'template';
    if (!flat && text === '/' && !followsOperand) kind = 'regex';
    if (kind === 'template') text = matchAt(templatePart, offset)![0];
    if (kind === 'regex') text = matchAt(regexLiteral, offset)![0];
    position = offset + text.length;
    yield { kind, text, offset, followsOperand };

    if (kind === 'comment') continue;
    if (text === '{') openBraces.push('block');
    if (kind === 'template' && text.endsWith('{')) openBraces.push('template');
    if (text === '(') tokensBeforeParens.push(previous);
    if (text === ')') followsOperand = !/^(?:if|for|while)$/.test(tokensBeforeParens.pop() ?? '');
    else if (text !== '!') followsOperand = endsOperand(kind, text, previous);
    previous = text;
  }
}

function getKind(match: RegExpExecArray): Token['kind'] {
  return match[2] ? 'comment' : match[3] ? 'string' : match[4] ? 'word' : 'punctuation';
}

function endsOperand(kind: Token['kind'], text: string, previous: string): boolean {
  if (kind === 'word')
    return !keywordBeforeOperand.test(text) || previous === '.' || previous === '?.';
  if (kind === 'punctuation') return text === ']' || text === '++' || text === '--';
  return kind !== 'template' || text.endsWith('`');
}

/** Replaces each comment with a space. */
export function removeComments(code: string, options?: ScanOptions): string {
  let result = '';
  let position = 0;
  for (const { kind, text, offset } of scanTokens(code, options)) {
    if (kind === 'comment') {
      result += `${code.slice(position, offset)} `;
      position = offset + text.length;
    }
  }
  return result + code.slice(position);
}
