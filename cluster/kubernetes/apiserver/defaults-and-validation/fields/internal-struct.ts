import { deepEqual, type FieldError, isObject } from 'course/kit';
import {
  type ApiField,
  type ApiType,
  findField,
  findFieldType,
  immutableFieldMessage,
  listFields,
} from '#apimachinery';
import { invalidIf } from './validators.ts';

/** The Go field names that aren't just the capitalized JSON name. */
const goNames: Readonly<Record<string, string>> = {
  cel: 'CEL',
  int: 'IntValue',
  bool: 'BoolValue',
  string: 'StringValue',
  version: 'VersionValue',
};
const zeroValues: Readonly<Record<string, unknown>> = { string: '', int64: 0 };

/**
 * Converts the value at a path of a kind to the form that the real apiserver quotes in errors. It's
 * like `asGoStruct`, but recursive, and takes the fields from the schema.
 */
export function asInternalStruct(kind: ApiType, path: string, value: unknown): unknown {
  const type = path
    .split('.')
    .reduce((parent, name) => findFieldType(findField(parent, name)!)!, kind);
  return convert(value, type);
}

/** Rejects any change to a struct. A missing field equals its zero value. */
export function validateImmutableStruct(
  kind: ApiType,
  path: string,
  value: unknown,
  oldValue: unknown,
): FieldError[] {
  const [struct, oldStruct] = [value, oldValue].map((each) => asInternalStruct(kind, path, each));
  return invalidIf(!deepEqual(struct, oldStruct), path, struct, immutableFieldMessage);
}

function convert(value: unknown, type: ApiType | undefined): unknown {
  if (Array.isArray(value)) return value.map((each) => convert(each, type));
  if (!type || !isObject(value)) return value ?? null;
  return Object.assign(
    {},
    ...[...listFields(type)].map(([name, field]) => convertField(value[name], field)),
  );
}

function convertField(value: unknown, field: ApiField): unknown {
  const { name, shape, isPointer, type } = field;
  // Go embeds ObjectMeta, which keeps its JSON names.
  if (name === 'metadata') return value;
  const zero = shape === 'one' && !isPointer ? zeroValues[type] : undefined;
  return {
    [goNames[name] ?? name[0]!.toUpperCase() + name.slice(1)]: convert(
      value ?? zero,
      findFieldType(field),
    ),
  };
}
