import { findPatternMistake } from '../crd/validation/pattern.ts';
import { findOverloads } from './functions/all.ts';
import { readDuration, readTimestamp } from './functions/times.ts';
import { macros } from './macros.ts';
import type { Part } from './syntax.ts';
import { Mistake } from './tokens.ts';
import {
  bool,
  countParts,
  dyn,
  fits,
  join,
  listOf,
  mapOf,
  optionalOf,
  substitute,
  type Type,
  tellType,
} from './types.ts';
import { fail, typeNameOf, typeNames } from './values.ts';

/** The types of the names that an expression can use. */
export type Scope = ReadonlyMap<string, Type>;

/** What is known of an expression before it is evaluated. */
export interface Inferred {
  readonly type: Type;
  readonly mistakes: readonly Mistake[];
  /** The variables that it uses. */
  readonly used: ReadonlySet<string>;
}

/** A type can double with each step. One that is larger counts as `dyn`. */
const largestType = 50;

/** Literals that are read before the expression is evaluated. Each throws for a bad one. */
const literalReaders = new Map<string, (text: string) => unknown>([
  ['duration', readDuration],
  ['timestamp', readTimestamp],
  ['matches', (text) => findPatternMistake(text) && fail(text)],
]);

/** Upstream: cel-go checker/checker.go and cel/validator.go. */
export function inferType(root: Part, scope: Scope): Inferred {
  const checker = new Checker(scope);
  const type = checker.infer(root, new Map());
  const { mistakes, badLiterals, used } = checker;
  const told = mistakes.length > 0 ? mistakes : badLiterals;
  return { type, used, mistakes: told.toSorted((a, b) => a.at - b.at).slice(0, 100) };
}

class Checker {
  readonly mistakes: Mistake[] = [];
  /** They are told only if nothing else is wrong. */
  readonly badLiterals: Mistake[] = [];
  readonly used = new Set<string>();
  readonly #variables: Scope;

  constructor(variables: Scope) {
    this.#variables = variables;
  }

  /** `names` are those of the loops around the part. */
  infer(part: Part, names: Scope): Type {
    const type = this.#inferKind(part, names);
    return countParts(type, largestType) > largestType ? dyn : type;
  }

  #inferKind(part: Part, names: Scope): Type {
    switch (part.kind) {
      case 'literal':
        return { name: typeNameOf(part.value) };
      case 'name':
        return names.get(part.name) ?? this.#variable(part);
      case 'select':
        return this.#select(part, this.infer(part.of, names));
      case 'call':
        return this.#call(part, names);
      case 'macro':
        return this.#macro(part, names);
      default:
        return this.#collection(part, names);
    }
  }

  #variable(part: Part<'name'>): Type {
    this.used.add(part.name);
    if (typeNames.has(part.name)) return { name: 'type' };
    return this.#variables.get(part.name) ?? this.#undeclared(part);
  }

  #select(part: Part<'select'>, of: Type): Type {
    const isOptional = of.name === 'optional_type';
    const type = this.#field(part, isOptional ? of.of![0]! : of);
    if (part.mode === 'has') return bool;
    return isOptional || part.mode === 'optional' ? optionalOf(type) : type;
  }

  #field(part: Part<'select'>, of: Type): Type {
    if (of.field)
      return of.field(part.field) ?? this.#tell(part, `undefined field '${part.field}'`);
    if (of.name === 'map') return of.of![1]!;
    if (of.name === 'dyn') return dyn;
    return this.#tell(part, `type '${tellType(of)}' does not support field selection`);
  }

  #call(part: Part<'call'>, names: Scope): Type {
    const { name, args } = part;
    const told = this.badLiterals.length;
    const types = args.map((each) => this.infer(each, names));
    // The arguments of `format` may have different types.
    if (name === 'format') this.badLiterals.length = told;
    if (findOverloads(name).length === 0) return this.#undeclared(part);
    this.#readLiteral(name, args.at(-1));
    if (name !== '_&&_' && name !== '_||_') return this.#resolve(part, types);
    for (const [i, each] of args.entries()) this.#requireBool(each, types[i]!);
    return bool;
  }

  #resolve(part: Pick<Part<'call'>, 'name' | 'isMethod' | 'at'>, types: readonly Type[]): Type {
    const { name, isMethod } = part;
    const [first, ...others] = findOverloads(name).flatMap((each) => {
      if (each.isMethod !== isMethod || each.parameters.length !== types.length) return [];
      const bound = new Map<string, Type>();
      const isRight = each.parameters.every((wanted, i) => fits(types[i]!, wanted, bound));
      return isRight ? [substitute(each.result, bound)] : [];
    });
    if (first) return others.every((each) => tellType(each) === tellType(first)) ? first : dyn;
    const told = types.map(tellType);
    const applied = `${isMethod ? `${told.shift()}.` : ''}(${told.join(', ')})`;
    return this.#tell(part, `found no matching overload for '${name}' applied to '${applied}'`);
  }

  #readLiteral(name: string, part: Part | undefined): void {
    if (part?.kind !== 'literal' || typeof part.value !== 'string') return;
    try {
      literalReaders.get(name)?.(part.value);
    } catch {
      this.badLiterals.push(new Mistake(part.at, `invalid ${name} argument`));
    }
  }

  #collection({ kind, entries }: Part<'list' | 'map'>, names: Scope): Type {
    const values = entries.map(({ value, isOptional }) => {
      const type = this.infer(value, names);
      if (!isOptional) return [value, type] as const;
      if (!fits(type, optionalOf(dyn))) this.mistakes.push(mismatch(value, optionalOf(type), type));
      return [value, type.of?.[0] ?? dyn] as const;
    });
    if (kind === 'list') return listOf(this.#common(values));
    const keys = entries.map(({ key }) => [key!, this.infer(key!, names)] as const);
    return mapOf(this.#common(keys), this.#common(values));
  }

  /** All entries of a literal must have one type. */
  #common(entries: readonly (readonly [Part, Type])[]): Type {
    let common = entries[0]?.[1] ?? dyn;
    for (const [part, type] of entries) {
      const both = join(common, type);
      if (!both) this.badLiterals.push(mismatch(part, common, type));
      common = both ?? dyn;
    }
    return common;
  }

  #macro(part: Part<'macro'>, outer: Scope): Type {
    const { name, range, names, filter } = part;
    const { hasCondition, type } = macros.get(name)!;
    const over = this.infer(range, outer);
    const wanted = name.startsWith('opt') ? ['optional_type'] : ['list', 'map'];
    if (![...wanted, 'dyn'].includes(over.name))
      this.#tell(
        range,
        `expression of type '${tellType(over)}' cannot be range of a comprehension (must be list, map, or dynamic)`,
      );
    const [item = dyn, value = dyn] = over.of ?? [];
    const pair = over.name === 'list' ? [{ name: 'int' }, item] : [item, value];
    const own = names.map((each, i) => [each, names.length > 1 ? pair[i]! : item] as const);
    const inner = new Map([...outer, ...own]);
    if (filter) this.#requireBool(filter, this.infer(filter, inner));
    const body = this.infer(part.body, inner);
    if (hasCondition) this.#requireBool(part.body, body);
    return type({ key: pair[0]!, item, body });
  }

  #requireBool(part: Part, type: Type): void {
    if (!fits(type, bool)) this.mistakes.push(mismatch(part, bool, type));
  }

  #undeclared(part: Part<'name' | 'call'>): Type {
    return this.#tell(part, `undeclared reference to '${part.name}' (in container '')`);
  }

  #tell({ at }: Pick<Part, 'at'>, what: string): Type {
    this.mistakes.push(new Mistake(at, what));
    return dyn;
  }
}

function mismatch({ at }: Part, wanted: Type, given: Type): Mistake {
  return new Mistake(at, `expected type '${tellType(wanted)}' but found '${tellType(given)}'`);
}
