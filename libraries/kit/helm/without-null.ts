import { isObject, type JsonObject } from '../patch/json-object.ts';

/** Returns a copy of a table without its null fields, including those in nested tables. Arrays are unchanged. */
export function withoutNull(table: JsonObject): JsonObject {
  const fields = Object.entries(table).filter(([, value]) => value !== null);
  return Object.fromEntries(
    fields.map(([name, value]) => [name, isObject(value) ? withoutNull(value) : value]),
  );
}
