import { type MessageInit, type MessageName, messageTypes } from './message-types.ts';
import { encodeText } from './text.ts';

/** Encodes a protobuf message, omitting fields that are absent, 0, empty or false. */
export function writeMessage<Name extends MessageName>(
  name: Name,
  message: MessageInit<Name>,
): Buffer {
  const chunks: Buffer[] = [];
  const fields: Record<string, readonly [number, string, 'repeated'?]> = messageTypes[name];
  for (const [key, [number, type, repeated]] of Object.entries(fields)) {
    const value = (message as Record<string, unknown>)[key];
    if (repeated)
      for (const each of (value as readonly unknown[] | undefined) ?? [])
        chunks.push(...writeField(number, type, each));
    else if (value) chunks.push(...writeField(number, type, value));
  }
  return Buffer.concat(chunks);
}

function writeField(number: number, type: string, value: unknown): Buffer[] {
  if (type === 'int' || type === 'bool') return [varint(number * 8), varint(Number(value))];
  const bytes = encodePayload(type, value);
  return [varint(number * 8 + 2), varint(bytes.length), bytes];
}

function encodePayload(type: string, value: unknown): Buffer {
  if (type === 'bytes') return value as Buffer;
  return type === 'text'
    ? encodeText(value as string)
    : writeMessage(type as MessageName, value as object);
}

function varint(number: number): Buffer {
  if (number < 0) return bigVarint(BigInt.asUintN(64, BigInt(number)));
  const bytes: number[] = [];
  for (; number >= 0x80; number = Math.floor(number / 0x80)) bytes.push((number % 0x80) | 0x80);
  return Buffer.of(...bytes, number);
}

function bigVarint(number: bigint): Buffer {
  const bytes: number[] = [];
  for (; number >= 0x80n; number >>= 7n) bytes.push(Number(number & 0x7fn) | 0x80);
  return Buffer.of(...bytes, Number(number));
}
