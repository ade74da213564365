/** A value as the real server quotes one of its inner types: each field with a capital, and null where it is missing. */
export function asGoStruct(value: object, fields: readonly string[]): object {
  const given = new Map(Object.entries(value));
  return Object.fromEntries(
    fields.map((name) => [name[0]!.toUpperCase() + name.slice(1), given.get(name) ?? null]),
  );
}
