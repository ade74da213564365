import type { WireField } from '../../../protobuf/read-wire.ts';
import { writeWire } from '../../../protobuf/write-wire.ts';
import { type MessageInit, type MessageName, messageTypes } from './message-types.ts';
import { encodeText } from './text.ts';

/** Encodes a protobuf message, omitting fields that are absent, 0, empty or false. */
export function writeMessage<Name extends MessageName>(
  name: Name,
  message: MessageInit<Name>,
): Buffer {
  const wireFields: WireField[] = [];
  const fields: Record<string, readonly [number, string, 'repeated'?]> = messageTypes[name];
  for (const [key, [number, type, repeated]] of Object.entries(fields)) {
    const value = (message as Record<string, unknown>)[key];
    if (repeated) {
      for (const each of (value as readonly unknown[] | undefined) ?? [])
        wireFields.push({ number, value: encodeValue(type, each) });
    } else if (value) {
      wireFields.push({ number, value: encodeValue(type, value) });
    }
  }
  return writeWire(wireFields);
}

function encodeValue(type: string, value: unknown): WireField['value'] {
  // A learner's code may return a fraction, which BigInt would reject.
  if (type === 'int' || type === 'bool') return BigInt(Math.trunc(Number(value)));
  if (type === 'bytes') return value as Buffer;
  return type === 'text'
    ? encodeText(value as string)
    : writeMessage(type as MessageName, value as object);
}
