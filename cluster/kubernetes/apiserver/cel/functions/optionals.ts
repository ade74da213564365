import { fail, type Optional, optional, TypedValue, toMapKey, type Value } from '../values.ts';
import { evaluatedLazily } from './operators.ts';
import { defineEach, type Library } from './overload.ts';

/**
 * CEL's functions for optional values.
 * Upstream: cel-go cel/library.go, OptionalTypes.
 */
export const optionalFunctions: Library = {
  'optional.of(A) optional_type<A>': optional,
  'optional.ofNonZeroValue(A) optional_type<A>': (value: Value) =>
    optional(isZero(value) ? undefined : value),
  'optional.none() optional_type<A>': optional,
  '.hasValue(optional_type<A>) bool': ({ value }: Optional) => value !== undefined,
  '.value(optional_type<A>) A': ({ value }: Optional) =>
    value === undefined ? fail('optional.none() dereference') : value,
  '.or(optional_type<A>, optional_type<A>) optional_type<A>': evaluatedLazily,
  '.orValue(optional_type<A>, A) A': evaluatedLazily,
  '.first(list<A>) optional_type<A>': (list: Value[]) => optional(list[0]),
  '.last(list<A>) optional_type<A>': (list: Value[]) => optional(list.at(-1)),
  ...defineEach(['optional.unwrap', '.unwrapOpt'], (name) => ({
    [`${name}(list<optional_type<A>>) list<A>`]: (list: Optional[]) =>
      list.map(({ value }) => value).filter((value) => value !== undefined),
  })),
  '_[?_](list<A>, int) optional_type<A>': findEntry,
  '_[?_](map<A, B>, A) optional_type<B>': findEntry,
  ...defineEach(['_[_]', '_[?_]'], (name) => ({
    [`${name}(optional_type<list<A>>, int) optional_type<A>`]: findOptionalEntry,
    [`${name}(optional_type<map<A, B>>, A) optional_type<B>`]: findOptionalEntry,
  })),
};

function findEntry(container: Value | undefined, key: Value): Optional {
  if (container instanceof Map) return optional(container.get(toMapKey(key)));
  return optional(Array.isArray(container) ? container[Number(key)] : undefined);
}

function findOptionalEntry({ value }: Optional, key: Value): Optional {
  return findEntry(value, key);
}

function isZero(value: Value): boolean {
  if (value instanceof Map) return value.size === 0;
  if (Array.isArray(value) || value instanceof Uint8Array) return value.length === 0;
  return value instanceof TypedValue ? value.value === 0n : !value;
}
