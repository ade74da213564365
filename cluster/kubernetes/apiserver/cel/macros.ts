import { bool, dyn, listOf, mapOf, optionalOf, type Type } from './types.ts';
import { decide, makeMap, optional, requireBool, type Value } from './values.ts';

/** One round of a loop: the index or key, the value of the first name, and what evaluates the body. */
export interface Round {
  readonly key: Value;
  readonly item: Value;
  readonly body: () => Value;
}

/** A method whose first arguments are names that its last argument can use. */
interface Macro {
  /** How many of its arguments are names. One more argument before the body is a filter. */
  readonly namesByArguments: Readonly<Record<number, number>>;
  /** Its body must give true or false. */
  readonly hasCondition?: true;
  readonly type: (types: { key: Type; item: Type; body: Type }) => Type;
  readonly collect: (rounds: Iterable<Round>) => Value;
}

const oneOrTwo = { 2: 1, 3: 2 };
const two = { 3: 2, 4: 2 };

const passing = (rounds: Iterable<Round>) => [...rounds].filter(({ body }) => requireBool(body()));
const mapping: Omit<Macro, 'namesByArguments'> = {
  type: ({ body }) => listOf(body),
  collect: (rounds) => Array.from(rounds, ({ body }) => body()),
};
const existsOne: Macro = {
  namesByArguments: oneOrTwo,
  hasCondition: true,
  type: () => bool,
  collect: (rounds) => passing(rounds).length === 1,
};
const quantifier = (decisive: boolean): Macro => ({
  namesByArguments: oneOrTwo,
  hasCondition: true,
  type: () => bool,
  collect: (rounds) => decide(decisive, rounds, ({ body }) => body()),
});

/** Upstream: cel-spec doc/langdef.md, Macros, and cel-go ext/comprehensions.go and cel/library.go. */
export const macros: ReadonlyMap<string, Macro> = new Map(
  Object.entries<Macro>({
    all: quantifier(false),
    exists: quantifier(true),
    exists_one: existsOne,
    existsOne: { ...existsOne, namesByArguments: { 3: 2 } },
    map: { ...mapping, namesByArguments: { 2: 1, 3: 1 } },
    filter: {
      namesByArguments: { 2: 1 },
      hasCondition: true,
      type: ({ item }) => listOf(item),
      collect: (rounds) => passing(rounds).map(({ item }) => item),
    },
    transformList: { ...mapping, namesByArguments: two },
    transformMap: {
      namesByArguments: two,
      type: ({ key, body }) => mapOf(key, body),
      collect: (rounds) => makeMap(Array.from(rounds, ({ key, body }) => [key, body()])),
    },
    transformMapEntry: {
      namesByArguments: two,
      type: ({ body }) => (body.name === 'map' ? body : mapOf(dyn, dyn)),
      collect: (rounds) =>
        makeMap([...rounds].flatMap(({ body }) => [...(body() as Map<Value, Value>)])),
    },
    optMap: {
      namesByArguments: { 2: 1 },
      type: ({ body }) => optionalOf(body),
      collect: ([round]) => optional(round?.body()),
    },
    optFlatMap: {
      namesByArguments: { 2: 1 },
      type: ({ body }) => body,
      collect: ([round]) => (round ? round.body() : optional()),
    },
  }),
);
