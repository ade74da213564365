import { uint, type Value } from './values.ts';

/** A word, a sign or a literal, and where it begins. The last one has no text. */
export interface Token {
  readonly text: string;
  readonly at: number;
  readonly literal?: { readonly value: Value };
}

/** Something is wrong at a place in an expression. */
export class Mistake extends Error {
  readonly at: number;

  constructor(at: number, message: string) {
    super(message);
    this.at = at;
  }

  /** With its place, as Go's library shows it. */
  showIn(text: string): string {
    const before = text.slice(0, this.at).split('\n');
    const column = [...before.at(-1)!].length;
    const line = text.split('\n')[before.length - 1]!;
    const where = `<input>:${before.length}:${column + 1}`;
    return `ERROR: ${where}: ${this.message}\n | ${line}\n | ${'.'.repeat(column)}^`;
  }
}

const space = /(?:[ \t\n\r\f]+|\/\/.*)*/y;
const words: Readonly<Record<string, Value>> = { true: true, false: false, null: null };

/** The first pattern that fits decides. Upstream: cel-spec doc/langdef.md, Syntax. */
const kinds: readonly (readonly [RegExp, ((found: string[]) => Value)?])[] = [
  [/(b?)r(?:("""|''')([\s\S]*?)\2|(["'])(.*?)\4)/iy, (found) => readQuoted(found, true)],
  [
    /(b?)(?:("""|''')((?:\\.|[^\\])*?)\2|(["'])((?:\\.|[^\\\n\r])*?)\4)/iy,
    (found) => readQuoted(found, false),
  ],
  [/\d*\.\d+(?:e[+-]?\d+)?|\d+e[+-]?\d+/iy, ([text]) => Number(text)],
  [/(0x[\da-f]+|\d+)(u?)/iy, ([, digits, u]) => (u ? uint(BigInt(digits!)) : BigInt(digits!))],
  [/(?:true|false|null)\b/y, ([text]) => words[text!]!],
  [/[A-Za-z_]\w*|[=!<>]=|&&|\|\||[-+*/%!<>?:.,()[\]{}]/y],
];

/** Throws Mistake. */
export function readTokens(text: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; ; at += tokens.at(-1)!.text.length) {
    at += matchAt(space, text, at)![0].length;
    if (at === text.length) return [...tokens, { text: '', at }];
    tokens.push(readToken(text, at));
  }
}

function readToken(text: string, at: number): Token {
  for (const [pattern, read] of kinds) {
    const found = matchAt(pattern, text, at);
    if (!found) continue;
    try {
      return { text: found[0], at, ...(read && { literal: { value: read(found) } }) };
    } catch {
      break;
    }
  }
  const rest = text.slice(at, /["']/.test(text[at]!) ? undefined : at + 2);
  throw new Mistake(at, `Syntax error: token recognition error at: '${rest}'`);
}

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

const escapes = /(\\(?:[0-3][0-7]{2}|[xX][\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|.))/;
const [letters, meanings] = ['abfnrtv\\?"\'`', '\x07\b\f\n\r\t\v\\?"\'`'];

function readQuoted([, isBytes, , long, , short]: string[], isRaw: boolean): Value {
  const body = long ?? short!;
  const pieces = isRaw ? [body] : body.split(escapes);
  if (!isBytes)
    return pieces
      .map((each, i) => (i % 2 ? String.fromCodePoint(readEscape(each)) : each))
      .join('');
  const encoder = new TextEncoder();
  return Uint8Array.from(
    pieces.flatMap((each, i) => (i % 2 ? [readEscape(each)] : [...encoder.encode(each)])),
  );
}

function readEscape(text: string): number {
  if (/^\\\d{3}/.test(text)) return Number.parseInt(text.slice(1), 8);
  if (text.length > 2) return Number.parseInt(text.slice(2), 16);
  const meaning = meanings[letters.indexOf(text[1]!)];
  if (meaning === undefined) throw new Error(`unknown escape ${text}`);
  return meaning.charCodeAt(0);
}
