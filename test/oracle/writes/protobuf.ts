import { type ApiField, type ApiType, findFieldType, findKindType } from '#apimachinery';
import type { WireField } from '../../../cluster/protobuf/read-wire.ts';
import { writeWire } from '../../../cluster/protobuf/write-wire.ts';
import type { Tree } from '../changes.ts';

/** Go's encoder writes every scalar that isn't a pointer, even if it's unset. */
const zeroValues: Tree = { string: '', bool: false, int32: 0, int64: 0 };

/** Encodes a built-in object as client-go does. The real server checks the field numbers. */
export function encodeProtobuf(object: Tree): Uint8Array {
  const apiVersion = `${object.apiVersion}`;
  const kind = `${object.kind}`;
  const typeMeta = writeFields(Buffer.from(apiVersion), Buffer.from(kind));
  const message = encodeMessage(object, findKindType(apiVersion, kind)!);
  return Buffer.concat([Buffer.from('k8s\0'), writeFields(typeMeta, message)]);
}

/** Writes a message whose fields are numbered from 1. */
function writeFields(...values: WireField['value'][]): Uint8Array {
  return writeWire(values.map((value, index) => ({ number: index + 1, value })));
}

function encodeMessage(object: Tree, type: ApiType): Uint8Array {
  const fields = type.fields.filter(({ number }) => number > 0);
  return writeWire(
    fields.flatMap((field) =>
      encodeField(field.name ? object[field.name] : object, field).map((value) => ({
        number: field.number,
        value,
      })),
    ),
  );
}

function encodeField(value: unknown, field: ApiField): WireField['value'][] {
  if (field.shape === 'list')
    return ((value ?? []) as unknown[]).map((item) => encodeValue(item, field));
  if (field.shape === 'map')
    return Object.entries(value ?? {})
      .filter(([, item]) => item !== null)
      .map(([key, item]) => writeFields(Buffer.from(key), encodeValue(item, field)));
  const written = value ?? (field.isPointer ? undefined : zeroValues[field.type]);
  return written === undefined ? [] : [encodeValue(written, field)];
}

function encodeValue(value: unknown, field: ApiField): WireField['value'] {
  switch (field.type) {
    case 'string':
      return Buffer.from(`${value}`);
    case 'bytes':
      return Buffer.from(`${value}`, 'base64');
    case 'bool':
    case 'int32':
    case 'int64':
      return BigInt(value as number | boolean);
    case 'Time':
      return writeFields(BigInt(Date.parse(`${value}`) / 1000));
    case 'Quantity':
      return writeFields(Buffer.from(`${value}`));
    case 'FieldsV1':
      return writeFields(Buffer.from(JSON.stringify(value)));
    case 'IntOrString':
      return typeof value === 'number'
        ? writeFields(0n, BigInt(value))
        : writeFields(1n, 0n, Buffer.from(`${value}`));
    default:
      return encodeMessage(value as Tree, findFieldType(field)!);
  }
}
