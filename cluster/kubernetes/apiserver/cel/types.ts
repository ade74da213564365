import { type ApiField, type ApiType, findField, findFieldType } from '#apimachinery';
import { durationType, timestampType } from './values.ts';

/** The type of a value before there is one. `dyn` can be anything; `A` and `B` in a signature stand for any one type. */
export interface Type {
  readonly name: string;
  /** `string` and `int` in `map(string, int)`. */
  readonly of?: readonly Type[];
  /** Only objects have it. Undefined: there is no such field. */
  readonly field?: (name: string) => Type | undefined;
}

export const dyn: Type = { name: 'dyn' };
export const bool: Type = { name: 'bool' };
export const text: Type = { name: 'string' };
export const listOf = (item: Type): Type => ({ name: 'list', of: [item] });
export const mapOf = (key: Type, value: Type): Type => ({ name: 'map', of: [key, value] });
export const optionalOf = (value: Type): Type => ({ name: 'optional_type', of: [value] });
export const objectOf = (field: NonNullable<Type['field']>): Type => ({ name: 'object', field });

/** How expressions see the scalars of the API. Times and quantities are texts, and can be read as something else. */
const scalars: Readonly<Record<string, string>> = {
  string: 'string',
  bool: 'bool',
  int32: 'int',
  int64: 'int',
};

/** The type of an object of the API. */
export function typeOfApi(api: ApiType): Type {
  return objectOf((name) => {
    const field = findField(api, name.replace(/^__(\w+)__$/, '$1'));
    return field && typeOfApiField(field);
  });
}

function typeOfApiField(field: ApiField): Type {
  const api = findFieldType(field);
  const one = api ? typeOfApi(api) : { name: scalars[field.type] ?? 'dyn' };
  if (field.shape === 'one') return one;
  return field.shape === 'list' ? listOf(one) : mapOf(text, one);
}

/** The type that covers both; undefined if they do not go together. */
export function join(a: Type, b: Type): Type | undefined {
  if (a.name === 'dyn' || b.name === 'dyn') return dyn;
  if (a.name === 'null_type' && canBeNull(b)) return b;
  if (b.name === 'null_type' && canBeNull(a)) return a;
  if (a.name !== b.name) return undefined;
  const of = a.of?.map((each, i) => join(each, b.of?.[i] ?? dyn));
  if (!of) return a;
  return of.every((each) => each !== undefined) ? { ...a, of } : undefined;
}

function canBeNull({ name }: Type): boolean {
  return name.includes('.') || name === 'object' || name === 'optional_type';
}

export function isParameter({ name }: Type): boolean {
  return name.length === 1;
}

/** Whether a value can stand where a signature wants one. What `A` and `B` are is noted in `bound`. */
export function fits(given: Type, wanted: Type, bound = new Map<string, Type>()): boolean {
  if (isParameter(wanted)) {
    const both = join(bound.get(wanted.name) ?? given, given);
    if (both) bound.set(wanted.name, both);
    return both !== undefined;
  }
  if (!join(given, { name: wanted.name })) return false;
  return (wanted.of ?? []).every((each, i) => fits(given.of?.[i] ?? dyn, each, bound));
}

export function substitute(type: Type, bound: ReadonlyMap<string, Type>): Type {
  if (isParameter(type)) return bound.get(type.name) ?? dyn;
  return type.of ? { ...type, of: type.of.map((each) => substitute(each, bound)) } : type;
}

/** How many types a type is made of, but not much more than `most`. */
export function countParts({ of = [] }: Type, most: number): number {
  return of.reduce((sum, each) => (sum > most ? sum : sum + countParts(each, most - sum)), 1);
}

/** Shorter names for signatures. */
export const shortNames: Readonly<Record<string, string>> = {
  duration: durationType,
  timestamp: timestampType,
  null: 'null_type',
};

/** As Go's library writes it: `list(string)`, `map(string, string)`. */
export function tellType({ name, of }: Type): string {
  const short = Object.keys(shortNames).find((each) => shortNames[each] === name) ?? name;
  return of ? `${short}(${of.map(tellType).join(', ')})` : short;
}
