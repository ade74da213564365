/**
 * Converts a value to the form in which the real apiserver prints its internal Go structs in
 * errors: capitalized field names, and null for missing fields.
 */
export function asGoStruct(value: object, fields: readonly string[]): object {
  const values = new Map(Object.entries(value));
  return Object.fromEntries(
    fields.map((name) => [name[0]!.toUpperCase() + name.slice(1), values.get(name) ?? null]),
  );
}
