import { type ApiField, type ApiType, findField, findFieldType } from '#apimachinery';
import { durationType, timestampType } from './values.ts';

/**
 * A static CEL type. `dyn` matches anything, and `A` and `B` in a signature are type parameters.
 */
export interface Type {
  readonly name: string;
  /** What messages call the type, if not by its name. */
  readonly label?: string;
  /** The type arguments, such as `string` and `int` in `map(string, int)`. */
  readonly typeArgs?: readonly Type[];
  /** Set only for object types. Returns a field's type, or undefined if there is no such field. */
  readonly field?: (name: string) => Type | undefined;
}

export const dyn: Type = { name: 'dyn' };
export const bool: Type = { name: 'bool' };
export const stringType: Type = { name: 'string' };
export const listOf = (item: Type): Type => ({ name: 'list', typeArgs: [item] });
export const mapOf = (key: Type, value: Type): Type => ({ name: 'map', typeArgs: [key, value] });
export const optionalOf = (value: Type): Type => ({ name: 'optional_type', typeArgs: [value] });
export const objectOf = (field: NonNullable<Type['field']>): Type => ({ name: 'object', field });

/**
 * The CEL types of the API's scalars. Anything else is `dyn`, including times and quantities, which
 * are strings that can be parsed further.
 */
const scalars: Readonly<Record<string, string>> = {
  string: 'string',
  bool: 'bool',
  int32: 'int',
  int64: 'int',
};

/** Returns the CEL type of an API object. */
export function typeOfApi(api: ApiType): Type {
  return objectOf((name) => {
    const field = findField(api, name.replace(/^__(\w+)__$/, '$1'));
    return field && typeOfApiField(field);
  });
}

function typeOfApiField(field: ApiField): Type {
  const api = findFieldType(field);
  const elementType = api ? typeOfApi(api) : { name: scalars[field.type] ?? 'dyn' };
  if (field.shape === 'one') return elementType;
  return field.shape === 'list' ? listOf(elementType) : mapOf(stringType, elementType);
}

/** Returns the common type of `a` and `b`, or undefined if they're incompatible. */
export function joinTypes(a: Type, b: Type): Type | undefined {
  if (a.name === 'dyn' || b.name === 'dyn') return a.name === 'dyn' ? a : b;
  if (a.name === 'null_type' && canBeNull(b)) return b;
  if (b.name === 'null_type' && canBeNull(a)) return a;
  if (a.name !== b.name) return undefined;
  const typeArgs = a.typeArgs?.map((each, i) => joinTypes(each, b.typeArgs?.[i] ?? dyn));
  if (!typeArgs) return a;
  return typeArgs.every((each) => each !== undefined) ? { ...a, typeArgs } : undefined;
}

function canBeNull({ name }: Type): boolean {
  return name.includes('.') || name === 'object' || name === 'optional_type';
}

export function isTypeParameter({ name }: Type): boolean {
  return name.length === 1;
}

/**
 * Returns true if `actual` can be passed where a signature expects `expected`. Records the types
 * bound to `A` and `B` in `bindings`.
 */
export function isAssignable(
  actual: Type,
  expected: Type,
  bindings = new Map<string, Type>(),
): boolean {
  if (isTypeParameter(expected)) {
    const joined = joinTypes(bindings.get(expected.name) ?? actual, actual);
    if (joined) bindings.set(expected.name, joined);
    return joined !== undefined;
  }
  if (!joinTypes(actual, { name: expected.name })) return false;
  return (expected.typeArgs ?? []).every((each, i) =>
    isAssignable(actual.typeArgs?.[i] ?? dyn, each, bindings),
  );
}

export function substitute(type: Type, bindings: ReadonlyMap<string, Type>): Type {
  if (isTypeParameter(type)) return bindings.get(type.name) ?? dyn;
  return type.typeArgs
    ? { ...type, typeArgs: type.typeArgs.map((each) => substitute(each, bindings)) }
    : type;
}

/** Counts the nodes in a type, stopping soon after `limit`. */
export function typeSize({ typeArgs = [] }: Type, limit: number): number {
  return typeArgs.reduce((sum, each) => (sum > limit ? sum : sum + typeSize(each, limit - sum)), 1);
}

/** Type aliases for signatures. */
export const typeAliases: Readonly<Record<string, string>> = {
  duration: durationType,
  timestamp: timestampType,
  null: 'null_type',
};

/** Formats a type as cel-go does: `list(string)`, `map(string, string)`. */
export function formatType({ name, label = name, typeArgs }: Type): string {
  const alias = Object.keys(typeAliases).find((each) => typeAliases[each] === name) ?? label;
  return typeArgs ? `${alias}(${typeArgs.map(formatType).join(', ')})` : alias;
}
