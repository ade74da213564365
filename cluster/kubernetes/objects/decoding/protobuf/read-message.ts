import type { JsonObject } from 'course/kit';
import type { ApiField, ApiType } from '#apimachinery';
import { findFieldByNumber, findFieldType, findWireType } from '#apimachinery';
import { readScalarMessage } from './read-scalar-message.ts';
import { readWire, type WireField } from './read-wire.ts';

/** A protobuf message as the same object in JSON. */
export function readMessage(bytes: Uint8Array, type: ApiType): JsonObject {
  if (type.onlyJson) throw new Error(`${type.name} can only be decoded from JSON`);
  const entries = new Map<string, unknown>();
  for (const wire of readWire(bytes)) {
    const field = findFieldByNumber(type, wire.number);
    if (!field) continue;
    checkWireType(wire, field);
    const value = wire.value;
    if (field.name === '')
      for (const [name, inner] of Object.entries(
        readMessage(value as Uint8Array, findFieldType(field)!),
      ))
        entries.set(name, inner);
    else if (field.shape === 'one') entries.set(field.name, readValue(value, field));
    else if (field.shape === 'list')
      entries.set(field.name, [
        ...((entries.get(field.name) as []) ?? []),
        readValue(value, field),
      ]);
    else
      entries.set(field.name, {
        ...(entries.get(field.name) as JsonObject | undefined),
        ...readMapEntry(value as Uint8Array, field),
      });
  }
  return Object.fromEntries(entries);
}

function checkWireType({ value }: WireField, field: ApiField): void {
  const found = typeof value === 'bigint' ? 0 : 2;
  if (found !== findWireType(field))
    throw new Error(`proto: wrong wireType = ${found} for field ${field.name}`);
}

/** An entry of a map is a message of its own: the key, and the value. */
function readMapEntry(bytes: Uint8Array, field: ApiField): JsonObject {
  const wires = readWire(bytes);
  const [key, value] = [1, 2].map(
    (wanted) => wires.find(({ number }) => number === wanted)?.value ?? new Uint8Array(),
  );
  return Object.fromEntries([
    [readScalarMessage(key!, 'string') as string, readValue(value!, field)],
  ]);
}

function readValue(value: bigint | Uint8Array, field: ApiField): unknown {
  const type = findFieldType(field);
  return type ? readMessage(value as Uint8Array, type) : readScalarMessage(value, field.type);
}
