// A recursive descent parser for CEL. We have our own because @bufbuild/cel doesn't support
// optional syntax (`a.?b`), which Gateway API uses. The token with empty text marks the end of the
// input.
import { findOverloads } from './functions/all.ts';
import { macros } from './macros.ts';
import { CompileError, type Token, tokenize } from './tokens.ts';
import { isInt, typeNames, type Value } from './values.ts';

/** An entry of a list or map literal. An optional entry, `[?x]`, is omitted if it has no value. */
export interface Entry {
  readonly key?: Expr;
  readonly value: Expr;
  readonly isOptional: boolean;
}

interface ExprFields {
  literal: { value: Value };
  name: { name: string };
  /** `a.b`, `a.?b`, `has(a.b)`. */
  select: { operand: Expr; field: string; mode: 'value' | 'optional' | 'has' };
  /** Operators are calls too, such as `_+_`. A method's receiver is its first argument. */
  call: { name: string; isMethod: boolean; args: readonly Expr[] };
  list: { entries: readonly Entry[] };
  map: { entries: readonly Entry[] };
  /** `range.all(names, body)`, `range.map(names, filter, body)`. */
  macro: { name: string; range: Expr; names: readonly string[]; filter?: Expr; body: Expr };
  /** `cel.bind(name, value, body)`. */
  bind: { name: string; value: Expr; body: Expr };
}

/** A syntax tree node. `at` is its offset in the source. */
export type Expr<Kind extends keyof ExprFields = keyof ExprFields> = {
  [Each in Kind]: Readonly<ExprFields[Each]> & { readonly kind: Each; readonly at: number };
}[Kind];

/** Valid syntax that the real apiserver supports but this implementation doesn't. */
export class UnsupportedSyntaxError extends CompileError {}

/** Binary operators, from lowest to highest precedence. */
const precedenceLevels = [
  ['||'],
  ['&&'],
  ['<', '<=', '>', '>=', '==', '!=', 'in'],
  ['+', '-'],
  [...'*/%'],
];
const reserved =
  /^(as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/;
const maxDepth = 250;
const maxSourceLength = 100_000;
const expressionStartTokens =
  "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";

/**
 * Parses an expression. Throws CompileError on invalid syntax.
 * Upstream: cel-spec doc/langdef.md, Syntax.
 */
export function parseExpression(source: string, canBind = false): Expr {
  if (source.length > maxSourceLength)
    throw new CompileError(0, `expression code point size exceeds limit: ${maxSourceLength}`);
  const parser = new Parser(tokenize(source), canBind);
  const root = parser.expression();
  parser.expect('');
  return root;
}

class Parser {
  readonly #tokens: readonly Token[];
  readonly #canBind: boolean;
  #next = 0;
  #depth = 0;

  constructor(tokens: readonly Token[], canBind: boolean) {
    this.#tokens = tokens;
    this.#canBind = canBind;
  }

  expression(): Expr {
    const depth = this.#depth;
    this.#descend();
    let expr = this.#binary(0);
    const question = this.#take('?');
    if (question) {
      const ifTrue = this.#binary(0);
      this.expect(':');
      expr = createCall(question, '_?_:_', expr, ifTrue, this.expression());
    }
    this.#depth = depth;
    return expr;
  }

  expect(text: string): void {
    if (this.#take(text)) return;
    const { text: actual, at } = this.#peek();
    const expected = text ? `'${text}'` : '<EOF>';
    if (!actual) throw new CompileError(at, `Syntax error: missing ${expected} at '<EOF>'`);
    throw this.#mismatch(
      expected,
      this.#tokens[this.#next + 1]?.text === text ? 'extraneous' : 'mismatched',
    );
  }

  #binary(level: number): Expr {
    const levelOperators = precedenceLevels[level];
    if (!levelOperators) return this.#unary();
    let expr = this.#binary(level + 1);
    for (
      let operator = this.#take(...levelOperators);
      operator;
      operator = this.#take(...levelOperators)
    ) {
      const name = operator.text === 'in' ? '@in' : `_${operator.text}_`;
      expr = createCall(operator, name, expr, this.#binary(level + 1));
    }
    return expr;
  }

  #unary(): Expr {
    const depth = this.#depth;
    const operator = this.#take('!', '-');
    const isNumber = /^[\d.]/.test(this.#peek().text) && !/u$/i.test(this.#peek().text);
    this.#descend();
    const expr =
      operator && !(operator.text === '-' && isNumber)
        ? createCall(operator, `${operator.text}_`, this.#unary())
        : this.#members(this.#primary(operator));
    this.#depth = depth;
    return expr;
  }

  #members(operand: Expr): Expr {
    const operator = this.#take('.', '[');
    if (!operator) return operand;
    this.#descend();
    const isOptional = Boolean(this.#take('?'));
    if (operator.text === '.') return this.#members(this.#member(operand, operator, isOptional));
    const index = this.expression();
    this.expect(']');
    return this.#members(createCall(operator, isOptional ? '_[?_]' : '_[_]', operand, index));
  }

  #member(operand: Expr, { at }: Token, isOptional: boolean): Expr {
    const field = this.#identifier('IDENTIFIER').text;
    const qualifiedName = `${dottedName(operand)}.${field}`;
    const open = !isOptional && this.#take('(');
    if (!open && typeNames.has(qualifiedName)) return { kind: 'name', name: qualifiedName, at };
    if (!open)
      return { kind: 'select', operand, field, mode: isOptional ? 'optional' : 'value', at };
    const args = this.#listUntil(')', () => this.expression());
    if (this.#canBind && qualifiedName === 'cel.bind' && args.length === 3)
      return createBinding(open, args);
    if (findOverloads(qualifiedName).length > 0) return createCall(open, qualifiedName, ...args);
    const call = { ...createCall(open, field, operand, ...args), isMethod: true };
    return expandMacro(call) ?? call;
  }

  #primary(minus?: Token): Expr {
    const { literal, at } = this.#peek();
    if (literal) {
      this.#next++;
      const value = minus ? -(literal.value as number) : literal.value;
      if (typeof value === 'bigint' && !isInt(value))
        throw new CompileError(at, 'invalid int literal');
      return { kind: 'literal', value, at: minus?.at ?? at };
    }
    if (this.#take('[')) return { kind: 'list', at, entries: this.#entries(']') };
    if (this.#take('{')) return { kind: 'map', at, entries: this.#entries('}') };
    if (!this.#take('(')) return this.#named();
    const inner = this.expression();
    this.expect(')');
    return inner;
  }

  #named(): Expr {
    this.#take('.');
    const { text: name, at } = this.#identifier(expressionStartTokens);
    if (reserved.test(name)) throw new CompileError(at, `reserved identifier: ${name}`);
    const open = this.#take('(');
    if (!open) return { kind: 'name', name, at };
    const args = this.#listUntil(')', () => this.expression());
    if (name !== 'has' || args.length !== 1) return createCall(open, name, ...args);
    const [field] = args as [Expr];
    if (field.kind === 'select' && field.mode === 'value')
      return { ...field, mode: 'has', at: open.at };
    throw new CompileError(field.at, 'invalid argument to has() macro');
  }

  #entries(end: string): Entry[] {
    return this.#listUntil(end, () => {
      const isOptional = Boolean(this.#take('?'));
      const first = this.expression();
      if (end === ']') return { value: first, isOptional };
      this.expect(':');
      return { key: first, value: this.expression(), isOptional };
    });
  }

  #listUntil<T>(end: string, read: () => T): T[] {
    const items: T[] = [];
    while (this.#peek().text !== end) {
      items.push(read());
      if (!this.#take(',')) break;
    }
    this.expect(end);
    return items;
  }

  #identifier(expected: string): Token {
    const token = this.#peek();
    if (token.literal || !/^(?!in$)\w/.test(token.text)) throw this.#mismatch(expected);
    this.#next++;
    if (this.#peek().text === '{' && this.#tokens[this.#next - 3]?.text === 'protobuf')
      throw new UnsupportedSyntaxError(token.at, "creating protobuf messages isn't supported");
    return token;
  }

  #peek(): Token {
    return this.#tokens[this.#next]!;
  }

  #take(...texts: readonly string[]): Token | undefined {
    return texts.includes(this.#peek().text) ? this.#tokens[this.#next++] : undefined;
  }

  /** The limit is doubled because an expression and its first operand each descend one level. */
  #descend(): void {
    if (++this.#depth > 2 * maxDepth)
      throw new CompileError(0, `expression recursion limit exceeded: ${maxDepth}`);
  }

  #mismatch(expected: string, problem = 'mismatched'): CompileError {
    const { text, at } = this.#peek();
    const actual = text || '<EOF>';
    return new CompileError(at, `Syntax error: ${problem} input '${actual}' expecting ${expected}`);
  }
}

function createCall({ at }: Token, name: string, ...args: Expr[]): Expr<'call'> {
  return { kind: 'call', name, isMethod: false, args, at };
}

function createBinding({ at }: Token, args: readonly Expr[]): Expr<'bind'> {
  const [variable, value, body] = args as [Expr, Expr, Expr];
  if (variable.kind === 'name') return { kind: 'bind', name: variable.name, value, body, at };
  throw new CompileError(variable.at, 'cel.bind() variable names must be simple identifiers');
}

/** Returns the dotted name, such as `a.b`, if the expression is only that. */
function dottedName(expr: Expr): string {
  if (expr.kind === 'select') return `${dottedName(expr.operand)}.${expr.field}`;
  return expr.kind === 'name' ? expr.name : '?';
}

function expandMacro({ name, args: [range, ...args], at }: Expr<'call'>): Expr | undefined {
  const count = macros.get(name)?.variablesByArity[args.length];
  if (!count) return undefined;
  const names = args.slice(0, count).map((each) => {
    if (each.kind === 'name') return each.name;
    throw new CompileError(each.at, 'argument must be a simple name');
  });
  const filter = args.length - count > 1 && args[count];
  const body = args.at(-1)!;
  return { kind: 'macro', name, range: range!, names, ...(filter && { filter }), body, at };
}
