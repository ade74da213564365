import { spend } from '../budget.ts';
import { type Type, typeAliases } from '../types.ts';
import type { Value } from '../values.ts';

type Implementation = (...args: never[]) => Value;

/**
 * CEL functions keyed by signature, such as `size(list<A>) int`. A leading dot, as in
 * `.size(list<A>) int`, marks a method whose first argument is the receiver.
 */
export type Library = Readonly<Record<string, Implementation>>;

/** The implementation of a function for specific argument types. */
export interface Overload {
  readonly name: string;
  readonly isMethod: boolean;
  readonly parameters: readonly Type[];
  readonly result: Type;
  readonly call: Implementation;
}

export function parseOverload([signature, call]: [string, Implementation]): Overload {
  const [, dot, name, parameters, result] = /^(\.?)(.+)\((.*)\) (.+)$/.exec(signature)!;
  const parse = (text: string) => parseTypes(text.match(/[\w.]+|[<>]/g) ?? []);
  return {
    name: name!,
    isMethod: dot !== '',
    parameters: parse(parameters!),
    result: parse(result!)[0]!,
    call,
  };
}

function parseTypes(tokens: string[]): Type[] {
  const types: Type[] = [];
  for (let token = tokens.shift(); token && token !== '>'; token = tokens.shift()) {
    if (token === '<') types.push({ ...types.pop()!, typeArgs: parseTypes(tokens) });
    else types.push({ name: typeAliases[token] ?? token });
  }
  return types;
}

/** Builds a library for each entry and merges them into one. */
export function defineEach<T>(entries: readonly T[], define: (entry: T) => Library): Library {
  return Object.assign({}, ...entries.map(define));
}

/** Turns a parser into a predicate, for functions such as `isURL`. */
export function canParse(parse: (text: string) => unknown): (text: string) => boolean {
  return (text) => {
    try {
      parse(text);
      return true;
    } catch {
      // Creating an error is slow, so charge for it.
      spend(10);
      return false;
    }
  };
}
