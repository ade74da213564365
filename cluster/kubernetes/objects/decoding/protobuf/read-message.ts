import type { JsonObject } from 'course/kit';
import type { ApiField, ApiType } from '#apimachinery';
import { findFieldByNumber, findFieldType, findWireType } from '#apimachinery';
import { findWireValue, readWire, type WireField } from '../../../../protobuf/read-wire.ts';
import { formatRounding, isRounded } from '../rounded-integer.ts';
import { readScalarMessage } from './read-scalar-message.ts';

/** Decodes a protobuf message to the equivalent JSON object. */
export function readMessage(bytes: Uint8Array, type: ApiType): JsonObject {
  if (type.onlyJson) throw new Error(`${type.name} can only be decoded from JSON`);
  const entries = new Map<string, unknown>();
  for (const wireField of readWire(bytes)) {
    const field = findFieldByNumber(type, wireField.number);
    if (!field) continue;
    checkWireType(wireField, field);
    const value = wireField.value;
    if (field.name === '') {
      for (const [name, inner] of Object.entries(
        readMessage(value as Uint8Array, findFieldType(field)!),
      ))
        entries.set(name, inner);
    } else if (field.shape === 'one') {
      entries.set(field.name, readValue(value, field));
    } else if (field.shape === 'list') {
      entries.set(field.name, [
        ...((entries.get(field.name) as []) ?? []),
        readValue(value, field),
      ]);
    } else {
      entries.set(field.name, {
        ...(entries.get(field.name) as JsonObject | undefined),
        ...readMapEntry(value as Uint8Array, field),
      });
    }
  }
  return Object.fromEntries(entries);
}

function checkWireType({ value }: WireField, field: ApiField): void {
  const wireType = typeof value === 'bigint' ? 0 : 2;
  if (wireType !== findWireType(field))
    throw new Error(`proto: wrong wireType = ${wireType} for field ${field.name}`);
}

/** A map entry is encoded as a message with the key in field 1 and the value in field 2. */
function readMapEntry(bytes: Uint8Array, field: ApiField): JsonObject {
  const wireFields = readWire(bytes);
  const [key, value] = [1, 2].map(
    (number) => findWireValue(wireFields, number) ?? new Uint8Array(),
  );
  return Object.fromEntries([
    [readScalarMessage(key!, 'string') as string, readValue(value!, field)],
  ]);
}

function readValue(value: bigint | Uint8Array, field: ApiField): unknown {
  const digits = typeof value === 'bigint' ? String(BigInt.asIntN(64, value)) : '';
  if (isRounded(digits)) throw new Error(formatRounding(field.name, digits));
  const type = findFieldType(field);
  return type ? readMessage(value as Uint8Array, type) : readScalarMessage(value, field.type);
}
