import { bool, dyn, listOf, mapOf, optionalOf, type Type } from './types.ts';
import { createMap, optional, requireBool, shortCircuit, type Value } from './values.ts';

/**
 * One iteration of a loop: the index or key, the value of the first loop variable, and a function
 * that evaluates the body.
 */
export interface Iteration {
  readonly key: Value;
  readonly item: Value;
  readonly body: () => Value;
}

/** A method whose leading arguments declare loop variables for its last argument, the body. */
interface Macro {
  /**
   * The number of loop variables, by total argument count. An extra argument before the body is a
   * filter.
   */
  readonly variablesByArity: Readonly<Record<number, number>>;
  /** Set if the body must return a bool. */
  readonly hasCondition?: true;
  readonly type: (types: { key: Type; item: Type; body: Type }) => Type;
  readonly collect: (iterations: Iterable<Iteration>) => Value;
}

const oneOrTwoVariables = { 2: 1, 3: 2 };
const twoVariables = { 3: 2, 4: 2 };

const matching = (iterations: Iterable<Iteration>) =>
  [...iterations].filter(({ body }) => requireBool(body()));
const mapping: Omit<Macro, 'variablesByArity'> = {
  type: ({ body }) => listOf(body),
  collect: (iterations) => Array.from(iterations, ({ body }) => body()),
};
const existsOne: Macro = {
  variablesByArity: oneOrTwoVariables,
  hasCondition: true,
  type: () => bool,
  collect: (iterations) => matching(iterations).length === 1,
};
const quantifier = (shortCircuitOn: boolean): Macro => ({
  variablesByArity: oneOrTwoVariables,
  hasCondition: true,
  type: () => bool,
  collect: (iterations) => shortCircuit(shortCircuitOn, iterations, ({ body }) => body()),
});

/**
 * The CEL macros, by name.
 * Upstream: cel-spec doc/langdef.md, Macros, and cel-go ext/comprehensions.go and cel/library.go.
 */
export const macros: ReadonlyMap<string, Macro> = new Map(
  Object.entries<Macro>({
    all: quantifier(false),
    exists: quantifier(true),
    exists_one: existsOne,
    existsOne: { ...existsOne, variablesByArity: { 3: 2 } },
    map: { ...mapping, variablesByArity: { 2: 1, 3: 1 } },
    filter: {
      variablesByArity: { 2: 1 },
      hasCondition: true,
      type: ({ item }) => listOf(item),
      collect: (iterations) => matching(iterations).map(({ item }) => item),
    },
    transformList: { ...mapping, variablesByArity: twoVariables },
    transformMap: {
      variablesByArity: twoVariables,
      type: ({ key, body }) => mapOf(key, body),
      collect: (iterations) => createMap(Array.from(iterations, ({ key, body }) => [key, body()])),
    },
    transformMapEntry: {
      variablesByArity: twoVariables,
      type: ({ body }) => (body.name === 'map' ? body : mapOf(dyn, dyn)),
      collect: (iterations) =>
        createMap([...iterations].flatMap(({ body }) => [...(body() as Map<Value, Value>)])),
    },
    optMap: {
      variablesByArity: { 2: 1 },
      type: ({ body }) => optionalOf(body),
      collect: ([iteration]) => optional(iteration?.body()),
    },
    optFlatMap: {
      variablesByArity: { 2: 1 },
      type: ({ body }) => body,
      collect: ([iteration]) => (iteration ? iteration.body() : optional()),
    },
  }),
);
