import { uint, type Value } from './values.ts';

/**
 * An identifier, operator or literal, with its offset in the source. The end-of-input token has
 * empty text.
 */
export interface Token {
  readonly text: string;
  readonly at: number;
  readonly literal?: { readonly value: Value };
}

/** A syntax or type error at an offset in an expression. */
export class CompileError extends Error {
  readonly at: number;

  constructor(at: number, message: string) {
    super(message);
    this.at = at;
  }

  /** Formats the error with its location and source line, as cel-go does. */
  format(source: string): string {
    if (source === '') return `ERROR: <input>:1:0: ${this.message}`;
    const before = source.slice(0, this.at).split('\n');
    const column = [...before.at(-1)!].length;
    const line = source.split('\n')[before.length - 1]!;
    const location = `<input>:${before.length}:${column + 1}`;
    return `ERROR: ${location}: ${this.message}\n | ${line}\n | ${'.'.repeat(column)}^`;
  }
}

const whitespace = /(?:[ \t\n\r\f]+|\/\/.*)*/y;
const literalKeywords: Readonly<Record<string, Value>> = { true: true, false: false, null: null };

/**
 * Token patterns, each with a parser if it's a literal. The first match wins.
 * Upstream: cel-spec doc/langdef.md, Syntax.
 */
const tokenPatterns: readonly (readonly [RegExp, ((match: string[]) => Value)?])[] = [
  [/(b?)r(?:("""|''')([\s\S]*?)\2|(["'])(.*?)\4)/iy, (match) => parseQuoted(match, true)],
  [
    /(b?)(?:("""|''')((?:\\.|[^\\])*?)\2|(["'])((?:\\.|[^\\\n\r])*?)\4)/iy,
    (match) => parseQuoted(match, false),
  ],
  [/\d*\.\d+(?:e[+-]?\d+)?|\d+e[+-]?\d+/iy, ([text]) => Number(text)],
  [/(0x[\da-f]+|\d+)(u?)/iy, ([, digits, u]) => (u ? uint(BigInt(digits!)) : BigInt(digits!))],
  [/(?:true|false|null)\b/y, ([text]) => literalKeywords[text!]!],
  [/[A-Za-z_]\w*|[=!<>]=|&&|\|\||[-+*/%!<>?:.,()[\]{}]/y],
];

/** Splits an expression into tokens. Throws CompileError on invalid input. */
export function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; ; at += tokens.at(-1)!.text.length) {
    at += matchAt(whitespace, source, at)![0].length;
    if (at === source.length) return [...tokens, { text: '', at }];
    tokens.push(readToken(source, at));
  }
}

function readToken(source: string, at: number): Token {
  for (const [pattern, parseLiteral] of tokenPatterns) {
    const match = matchAt(pattern, source, at);
    if (!match) continue;
    try {
      return {
        text: match[0],
        at,
        ...(parseLiteral && { literal: { value: parseLiteral(match) } }),
      };
    } catch {
      break;
    }
  }
  const rest = source.slice(at, /["']/.test(source[at]!) ? undefined : at + 2);
  throw new CompileError(at, `Syntax error: token recognition error at: '${rest}'`);
}

function matchAt(pattern: RegExp, source: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(source);
}

const escapes = /(\\(?:[0-3][0-7]{2}|[xX][\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|.))/;
const escapeLetters = 'abfnrtv\\?"\'`';
const escapedChars = '\x07\b\f\n\r\t\v\\?"\'`';

function parseQuoted([, isBytes, , tripleQuoted, , singleQuoted]: string[], isRaw: boolean): Value {
  const body = tripleQuoted ?? singleQuoted!;
  const pieces = isRaw ? [body] : body.split(escapes);
  if (!isBytes)
    return pieces
      .map((each, i) => (i % 2 ? String.fromCodePoint(parseEscape(each)) : each))
      .join('');
  const encoder = new TextEncoder();
  return Uint8Array.from(
    pieces.flatMap((each, i) => (i % 2 ? [parseEscape(each)] : [...encoder.encode(each)])),
  );
}

function parseEscape(text: string): number {
  if (/^\\\d{3}/.test(text)) return Number.parseInt(text.slice(1), 8);
  if (text.length > 2) return Number.parseInt(text.slice(2), 16);
  const char = escapedChars[escapeLetters.indexOf(text[1]!)];
  if (char === undefined) throw new Error(`unknown escape ${text}`);
  return char.charCodeAt(0);
}
