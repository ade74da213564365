import { isObject } from 'course/kit';
import { type ApiField, getTypeTable } from '#apimachinery';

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

/**
 * Like `asGoStruct`, but recursive, with the fields of an API type such as `batch/v1.SuccessPolicy`.
 * Only for types whose internal struct has the same fields in the same order.
 */
export function asGoValue(value: unknown, typeName: string): unknown {
  if (Array.isArray(value)) return value.map((entry) => asGoValue(entry, typeName));
  const fields = getTypeTable()
    .get(typeName)
    ?.fields.filter(({ name }) => name);
  if (!fields || !isObject(value)) return value;
  const values = Object.fromEntries(
    fields.map((field) => [
      field.name,
      asGoValue(value[field.name] ?? getZeroValue(field), field.type),
    ]),
  );
  return asGoStruct(values, Object.keys(values));
}

function getZeroValue({ type, shape, isPointer, isAlwaysWritten }: ApiField): unknown {
  if (shape !== 'one' || isPointer) return null;
  const zeros: Record<string, unknown> = { string: '', bool: false, int32: 0, int64: 0 };
  return zeros[type] ?? (isAlwaysWritten ? {} : null);
}
