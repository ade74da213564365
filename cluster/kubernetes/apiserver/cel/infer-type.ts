import { findPatternError } from '../crd/validation/pattern.ts';
import { findOverloads } from './functions/all.ts';
import { parseDuration, parseTimestamp } from './functions/times.ts';
import { macros } from './macros.ts';
import type { Expr } from './parser.ts';
import { CompileError } from './tokens.ts';
import {
  bool,
  dyn,
  formatType,
  isAssignable,
  joinTypes,
  listOf,
  mapOf,
  optionalOf,
  substitute,
  type Type,
  typeSize,
} from './types.ts';
import { fail, typeNameOf, typeNames } from './values.ts';

/** The types of the variables in scope. */
export type Scope = ReadonlyMap<string, Type>;

/** The result of type-checking an expression. */
export interface TypeCheckResult {
  readonly type: Type;
  readonly errors: readonly CompileError[];
  /** The variables that the expression references. */
  readonly used: ReadonlySet<string>;
}

/** A type can double in size with each step, so larger ones are treated as `dyn`. */
const maxTypeSize = 50;

/**
 * Validators for literal arguments that can be checked at compile time. Each throws if the literal
 * is invalid.
 */
const literalValidators = new Map<string, (text: string) => unknown>([
  ['duration', parseDuration],
  ['timestamp', parseTimestamp],
  ['matches', (text) => findPatternError(text) && fail(text)],
]);

/**
 * Type-checks a CEL expression bottom-up. A node with an error gets the type `dyn`, which matches
 * anything, so checking continues and reports the other errors too (at most 100).
 * Upstream: cel-go checker/checker.go and cel/validator.go.
 */
export function inferType(root: Expr, scope: Scope): TypeCheckResult {
  const checker = new Checker(scope);
  const type = checker.infer(root, new Map());
  const { errors, literalErrors, used } = checker;
  const reported = errors.length > 0 ? errors : literalErrors;
  return { type, used, errors: reported.toSorted((a, b) => a.at - b.at).slice(0, 100) };
}

class Checker {
  readonly errors: CompileError[] = [];
  /** These are only reported if there are no other errors. */
  readonly literalErrors: CompileError[] = [];
  readonly used = new Set<string>();
  readonly #variables: Scope;

  constructor(variables: Scope) {
    this.#variables = variables;
  }

  /** `locals` are the variables of the enclosing loops. */
  infer(expr: Expr, locals: Scope): Type {
    const type = this.#inferKind(expr, locals);
    return typeSize(type, maxTypeSize) > maxTypeSize ? dyn : type;
  }

  #inferKind(expr: Expr, locals: Scope): Type {
    switch (expr.kind) {
      case 'literal':
        return { name: typeNameOf(expr.value) };
      case 'name':
        return locals.get(expr.name) ?? this.#variable(expr);
      case 'select':
        return this.#select(expr, this.infer(expr.operand, locals));
      case 'call':
        return this.#call(expr, locals);
      case 'bind':
        return this.infer(
          expr.body,
          new Map([...locals, [expr.name, this.infer(expr.value, locals)]]),
        );
      case 'macro':
        return this.#macro(expr, locals);
      default:
        return this.#collection(expr, locals);
    }
  }

  #variable(expr: Expr<'name'>): Type {
    this.used.add(expr.name);
    if (typeNames.has(expr.name)) return { name: 'type' };
    return this.#variables.get(expr.name) ?? this.#undeclared(expr);
  }

  #select(expr: Expr<'select'>, operand: Type): Type {
    const isOptional = operand.name === 'optional_type';
    const type = this.#field(expr, isOptional ? operand.typeArgs![0]! : operand);
    if (expr.mode === 'has') return bool;
    return isOptional || expr.mode === 'optional' ? optionalOf(type) : type;
  }

  #field(expr: Expr<'select'>, operand: Type): Type {
    if (operand.field)
      return operand.field(expr.field) ?? this.#report(expr, `undefined field '${expr.field}'`);
    if (operand.name === 'map') return operand.typeArgs![1]!;
    if (operand.name === 'dyn') return dyn;
    return this.#report(expr, `type '${formatType(operand)}' does not support field selection`);
  }

  #call(expr: Expr<'call'>, locals: Scope): Type {
    const { name, args } = expr;
    const literalErrorCount = this.literalErrors.length;
    const types = args.map((each) => this.infer(each, locals));
    // The arguments of `format` may have mixed types.
    if (name === 'format') this.literalErrors.length = literalErrorCount;
    if (findOverloads(name).length === 0) return this.#undeclared(expr);
    this.#validateLiteral(name, args.at(-1));
    if (name !== '_&&_' && name !== '_||_') return this.#resolveOverload(expr, types);
    for (const [i, each] of args.entries()) this.#requireBool(each, types[i]!);
    return bool;
  }

  #resolveOverload(
    expr: Pick<Expr<'call'>, 'name' | 'isMethod' | 'at'>,
    types: readonly Type[],
  ): Type {
    const { name, isMethod } = expr;
    const [first, ...others] = findOverloads(name).flatMap((each) => {
      if (each.isMethod !== isMethod || each.parameters.length !== types.length) return [];
      const bound = new Map<string, Type>();
      const isMatch = each.parameters.every((expected, i) =>
        isAssignable(types[i]!, expected, bound),
      );
      return isMatch ? [substitute(each.result, bound)] : [];
    });
    if (first) return others.every((each) => formatType(each) === formatType(first)) ? first : dyn;
    const typeLabels = types.map(formatType);
    const applied = `${isMethod ? `${typeLabels.shift()}.` : ''}(${typeLabels.join(', ')})`;
    return this.#report(expr, `found no matching overload for '${name}' applied to '${applied}'`);
  }

  #validateLiteral(name: string, expr: Expr | undefined): void {
    if (expr?.kind !== 'literal' || typeof expr.value !== 'string') return;
    try {
      literalValidators.get(name)?.(expr.value);
    } catch {
      this.literalErrors.push(new CompileError(expr.at, `invalid ${name} argument`));
    }
  }

  #collection({ kind, entries }: Expr<'list' | 'map'>, locals: Scope): Type {
    const values = entries.map(({ value, isOptional }) => {
      const type = this.infer(value, locals);
      if (!isOptional) return [value, type] as const;
      if (!isAssignable(type, optionalOf(dyn)))
        this.errors.push(mismatch(value, optionalOf(type), type));
      return [value, type.typeArgs?.[0] ?? dyn] as const;
    });
    if (kind === 'list') return listOf(this.#commonType(values));
    const keys = entries.map(({ key }) => [key!, this.infer(key!, locals)] as const);
    return mapOf(this.#commonType(keys), this.#commonType(values));
  }

  /** Returns the common type of a literal's entries, and records an error if there is none. */
  #commonType(entries: readonly (readonly [Expr, Type])[]): Type {
    let common = entries[0]?.[1] ?? dyn;
    for (const [expr, type] of entries) {
      const joined = joinTypes(common, type);
      if (!joined) this.literalErrors.push(mismatch(expr, common, type));
      common = joined ?? dyn;
    }
    return common;
  }

  #macro(expr: Expr<'macro'>, outer: Scope): Type {
    const { name, range, names, filter } = expr;
    const { hasCondition, type } = macros.get(name)!;
    const rangeType = this.infer(range, outer);
    const allowedTypes = name.startsWith('opt') ? ['optional_type'] : ['list', 'map'];
    if (![...allowedTypes, 'dyn'].includes(rangeType.name))
      this.#report(
        range,
        `expression of type '${formatType(rangeType)}' cannot be range of a comprehension (must be list, map, or dynamic)`,
      );
    const [item = dyn, value = dyn] = rangeType.typeArgs ?? [];
    const pair = rangeType.name === 'list' ? [{ name: 'int' }, item] : [item, value];
    const loopVariables = names.map(
      (each, i) => [each, names.length > 1 ? pair[i]! : item] as const,
    );
    const inner = new Map([...outer, ...loopVariables]);
    if (filter) this.#requireBool(filter, this.infer(filter, inner));
    const body = this.infer(expr.body, inner);
    if (hasCondition) this.#requireBool(expr.body, body);
    return type({ key: pair[0]!, item, body });
  }

  #requireBool(expr: Expr, type: Type): void {
    if (!isAssignable(type, bool)) this.errors.push(mismatch(expr, bool, type));
  }

  #undeclared(expr: Expr<'name' | 'call'>): Type {
    return this.#report(expr, `undeclared reference to '${expr.name}' (in container '')`);
  }

  #report({ at }: Pick<Expr, 'at'>, message: string): Type {
    this.errors.push(new CompileError(at, message));
    return dyn;
  }
}

function mismatch({ at }: Expr, expected: Type, actual: Type): CompileError {
  return new CompileError(
    at,
    `expected type '${formatType(expected)}' but found '${formatType(actual)}'`,
  );
}
