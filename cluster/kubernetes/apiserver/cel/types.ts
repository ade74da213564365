import type { ApiField, ApiType } from '#apimachinery';
import { findField, findFieldType } from '#apimachinery';

/** The type of a value before there is one: `int`, a list of something, or an object of the API. `dyn` can be anything. */
export type Type =
  | { readonly name: string }
  | { readonly name: 'list' | 'map'; readonly of: Type }
  | { readonly name: 'object'; readonly api: ApiType }
  | { readonly name: 'object'; readonly fields: readonly string[] };

export const dyn: Type = { name: 'dyn' };
export const bool: Type = { name: 'bool' };

/** How expressions see the scalars of the API. Times and quantities are texts, and can be read as something else. */
const scalars: Readonly<Record<string, string>> = {
  string: 'string',
  bool: 'bool',
  int32: 'int',
  int64: 'int',
};

/** The type of a field; undefined if there is no such field. */
export function typeOfField(type: Type, name: string): Type | undefined {
  if ('of' in type) return type.name === 'map' ? type.of : undefined;
  if ('fields' in type) return type.fields.includes(name) ? dyn : undefined;
  if (!('api' in type)) return type.name === 'dyn' ? dyn : undefined;
  const field = findField(type.api, name);
  return field && typeOf(field);
}

function typeOf(field: ApiField): Type {
  const api = findFieldType(field);
  const one: Type = api ? { name: 'object', api } : { name: scalars[field.type] ?? 'dyn' };
  return field.shape === 'one' ? one : { name: field.shape, of: one };
}

/** Whether a value of one type can stand where another one is wanted. */
export function fits(given: Type, wanted: string): boolean {
  if (given.name === 'dyn' || wanted === 'dyn' || given.name === wanted) return true;
  return given.name === 'object' && wanted === 'map';
}

/** As Go's library writes it: `list(string)`, `map(string, string)`. */
export function tellType(type: Type): string {
  if (!('of' in type)) return type.name;
  return type.name === 'list' ? `list(${tellType(type.of)})` : `map(string, ${tellType(type.of)})`;
}
