// The real apiserver quotes its internal Go structs in errors. Their field names are capitalized,
// and a missing field has its zero value.
import { deepEqual, type FieldError, isObject } from 'course/kit';
import { type ApiField, getTypeTable, immutableFieldMessage, listFields } from '#apimachinery';
import { invalidIf } from './validators.ts';

/** The Go field names that aren't just the capitalized JSON name. */
const goNames: Readonly<Record<string, string>> = {
  cel: 'CEL',
  int: 'IntValue',
  bool: 'BoolValue',
  string: 'StringValue',
  version: 'VersionValue',
  seLinuxOptions: 'SELinuxOptions',
};
const zeroValues: Readonly<Record<string, unknown>> = {
  string: '',
  bool: false,
  int32: 0,
  int64: 0,
};

/** Converts these fields of a value, in this order. Missing ones become null. */
export function asGoStruct(value: object, fields: readonly string[]): object {
  const values = new Map(Object.entries(value));
  return Object.fromEntries(fields.map((name) => [toGoName(name), values.get(name) ?? null]));
}

/**
 * Like `asGoStruct`, but recursive, with the fields of an API type such as `batch/v1.SuccessPolicy`.
 * Only for types whose internal struct has the same fields in the same order.
 */
export function asGoValue(value: unknown, typeName: string): unknown {
  if (Array.isArray(value)) return value.map((entry) => asGoValue(entry, typeName));
  const type = getTypeTable().get(typeName);
  if (!type || !isObject(value)) return value ?? null;
  const entries = [...listFields(type)].flatMap(([name, field]) =>
    // Go embeds ObjectMeta, which keeps its JSON names.
    name === 'metadata'
      ? Object.entries(value.metadata ?? {})
      : [[toGoName(name), asGoValue(value[name] ?? getZeroValue(field), field.type)]],
  );
  return Object.fromEntries(entries);
}

/** Rejects any change to a struct. A missing field equals its zero value. */
export function validateImmutableStruct(
  path: string,
  typeName: string,
  value: unknown,
  oldValue: unknown,
): FieldError[] {
  const [struct, oldStruct] = [value, oldValue].map((each) => asGoValue(each, typeName));
  return invalidIf(!deepEqual(struct, oldStruct), path, struct, immutableFieldMessage);
}

function toGoName(name: string): string {
  return goNames[name] ?? name[0]!.toUpperCase() + name.slice(1);
}

function getZeroValue({ type, shape, isPointer, isAlwaysWritten }: ApiField): unknown {
  if (shape !== 'one' || isPointer) return null;
  return zeroValues[type] ?? (isAlwaysWritten ? {} : null);
}
