// The parser of CEL. It is our own, because @bufbuild/cel lacks the syntax of optional values (`a.?b`), which Gateway API uses.
import { findOverloads } from './functions/all.ts';
import { macros } from './macros.ts';
import { Mistake, readTokens, type Token } from './tokens.ts';
import { isInt, typeNames, type Value } from './values.ts';

/** An entry of a list or map. One that is optional, `[?x]`, is left out if it has no value. */
export interface Entry {
  readonly key?: Part;
  readonly value: Part;
  readonly isOptional: boolean;
}

interface Parts {
  literal: { value: Value };
  name: { name: string };
  /** `a.b`, `a.?b`, `has(a.b)`. */
  select: { of: Part; field: string; mode: 'value' | 'optional' | 'has' };
  /** Operators are calls, too: `_+_`. The receiver of a method is its first argument. */
  call: { name: string; isMethod: boolean; args: readonly Part[] };
  list: { entries: readonly Entry[] };
  map: { entries: readonly Entry[] };
  /** `range.all(names, body)`, `range.map(names, filter, body)`. */
  macro: { name: string; range: Part; names: readonly string[]; filter?: Part; body: Part };
}

/** A part of an expression, and its place in the text. */
export type Part<Kind extends keyof Parts = keyof Parts> = {
  [Each in Kind]: Readonly<Parts[Each]> & { readonly kind: Each; readonly at: number };
}[Kind];

/** The real server knows what is written there, and this one does not. */
export class Unsupported extends Mistake {}

/** From those that bind least. */
const operators = [
  ['||'],
  ['&&'],
  ['<', '<=', '>', '>=', '==', '!=', 'in'],
  ['+', '-'],
  [...'*/%'],
];
const reserved =
  /^(as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/;
const [mostDepth, mostLength] = [250, 100_000];
const starts =
  "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";

/** Throws Mistake for a text that is no expression. Upstream: cel-spec doc/langdef.md, Syntax. */
export function readSyntax(text: string): Part {
  if (text.length > mostLength)
    throw new Mistake(0, `expression code point size exceeds limit: ${mostLength}`);
  const parser = new Parser(readTokens(text));
  const root = parser.expression();
  parser.expect('');
  return root;
}

class Parser {
  readonly #tokens: readonly Token[];
  #next = 0;
  #depth = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  expression(): Part {
    const depth = this.#depth;
    this.#descend();
    let part = this.#binary(0);
    const question = this.#take('?');
    if (question) {
      const yes = this.#binary(0);
      this.expect(':');
      part = operate(question, '_?_:_', part, yes, this.expression());
    }
    this.#depth = depth;
    return part;
  }

  expect(text: string): void {
    if (this.#take(text)) return;
    const { text: found, at } = this.#peek();
    const wanted = text ? `'${text}'` : '<EOF>';
    if (!found) throw new Mistake(at, `Syntax error: missing ${wanted} at '<EOF>'`);
    throw this.#mismatch(
      wanted,
      this.#tokens[this.#next + 1]?.text === text ? 'extraneous' : 'mismatched',
    );
  }

  #binary(level: number): Part {
    const signs = operators[level];
    if (!signs) return this.#unary();
    let part = this.#binary(level + 1);
    for (let sign = this.#take(...signs); sign; sign = this.#take(...signs)) {
      const name = sign.text === 'in' ? '@in' : `_${sign.text}_`;
      part = operate(sign, name, part, this.#binary(level + 1));
    }
    return part;
  }

  #unary(): Part {
    const depth = this.#depth;
    const sign = this.#take('!', '-');
    const isNumber = /^[\d.]/.test(this.#peek().text) && !/u$/i.test(this.#peek().text);
    this.#descend();
    const part =
      sign && !(sign.text === '-' && isNumber)
        ? operate(sign, `${sign.text}_`, this.#unary())
        : this.#members(this.#primary(sign));
    this.#depth = depth;
    return part;
  }

  #members(of: Part): Part {
    const sign = this.#take('.', '[');
    if (!sign) return of;
    this.#descend();
    const isOptional = Boolean(this.#take('?'));
    if (sign.text === '.') return this.#members(this.#member(of, sign, isOptional));
    const index = this.expression();
    this.expect(']');
    return this.#members(operate(sign, isOptional ? '_[?_]' : '_[_]', of, index));
  }

  #member(of: Part, { at }: Token, isOptional: boolean): Part {
    const field = this.#word('IDENTIFIER').text;
    const whole = `${spell(of)}.${field}`;
    const open = !isOptional && this.#take('(');
    if (!open && typeNames.has(whole)) return { kind: 'name', name: whole, at };
    if (!open) return { kind: 'select', of, field, mode: isOptional ? 'optional' : 'value', at };
    const args = this.#until(')', () => this.expression());
    if (findOverloads(whole).length > 0) return operate(open, whole, ...args);
    const call = { ...operate(open, field, of, ...args), isMethod: true };
    return expandMacro(call) ?? call;
  }

  #primary(minus?: Token): Part {
    const { literal, at } = this.#peek();
    if (literal) {
      this.#next++;
      const value = minus ? -(literal.value as number) : literal.value;
      if (typeof value === 'bigint' && !isInt(value)) throw new Mistake(at, 'invalid int literal');
      return { kind: 'literal', value, at: minus?.at ?? at };
    }
    if (this.#take('[')) return { kind: 'list', at, entries: this.#entries(']') };
    if (this.#take('{')) return { kind: 'map', at, entries: this.#entries('}') };
    if (!this.#take('(')) return this.#named();
    const inner = this.expression();
    this.expect(')');
    return inner;
  }

  #named(): Part {
    this.#take('.');
    const { text: name, at } = this.#word(starts);
    if (reserved.test(name)) throw new Mistake(at, `reserved identifier: ${name}`);
    const open = this.#take('(');
    if (!open) return { kind: 'name', name, at };
    const args = this.#until(')', () => this.expression());
    if (name !== 'has' || args.length !== 1) return operate(open, name, ...args);
    const [field] = args as [Part];
    if (field.kind === 'select' && field.mode === 'value')
      return { ...field, mode: 'has', at: open.at };
    throw new Mistake(field.at, 'invalid argument to has() macro');
  }

  #entries(end: string): Entry[] {
    return this.#until(end, () => {
      const isOptional = Boolean(this.#take('?'));
      const first = this.expression();
      if (end === ']') return { value: first, isOptional };
      this.expect(':');
      return { key: first, value: this.expression(), isOptional };
    });
  }

  #until<T>(end: string, read: () => T): T[] {
    const all: T[] = [];
    while (this.#peek().text !== end) {
      all.push(read());
      if (!this.#take(',')) break;
    }
    this.expect(end);
    return all;
  }

  #word(wanted: string): Token {
    const token = this.#peek();
    if (token.literal || !/^(?!in$)\w/.test(token.text)) throw this.#mismatch(wanted);
    this.#next++;
    if (this.#peek().text === '{' && this.#tokens[this.#next - 3]?.text === 'protobuf')
      throw new Unsupported(token.at, "creating protobuf messages isn't supported");
    return token;
  }

  #peek(): Token {
    return this.#tokens[this.#next]!;
  }

  #take(...texts: readonly string[]): Token | undefined {
    return texts.includes(this.#peek().text) ? this.#tokens[this.#next++] : undefined;
  }

  /** Both an expression and its first operand go down one step. */
  #descend(): void {
    if (++this.#depth > 2 * mostDepth)
      throw new Mistake(0, `expression recursion limit exceeded: ${mostDepth}`);
  }

  #mismatch(wanted: string, how = 'mismatched'): Mistake {
    const { text, at } = this.#peek();
    const found = text || '<EOF>';
    return new Mistake(at, `Syntax error: ${how} input '${found}' expecting ${wanted}`);
  }
}

function operate({ at }: Token, name: string, ...args: Part[]): Part<'call'> {
  return { kind: 'call', name, isMethod: false, args, at };
}

/** `a.b`, if the part is no more than that. */
function spell(part: Part): string {
  if (part.kind === 'select') return `${spell(part.of)}.${part.field}`;
  return part.kind === 'name' ? part.name : '?';
}

function expandMacro({ name, args: [range, ...args], at }: Part<'call'>): Part | undefined {
  const count = macros.get(name)?.namesByArguments[args.length];
  if (!count) return undefined;
  const names = args.slice(0, count).map((each) => {
    if (each.kind === 'name') return each.name;
    throw new Mistake(each.at, 'argument must be a simple name');
  });
  const filter = args.length - count > 1 && args[count];
  const body = args.at(-1)!;
  return { kind: 'macro', name, range: range!, names, ...(filter && { filter }), body, at };
}
