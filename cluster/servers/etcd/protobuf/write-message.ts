import { type Draft, type MessageName, messageTypes } from './message-types.ts';
import { bytesOf } from './text.ts';

/** The bytes of a message. What is absent, 0, empty or false is left out. */
export function writeMessage<Name extends MessageName>(name: Name, message: Draft<Name>): Buffer {
  const pieces: Buffer[] = [];
  const fields: Record<string, readonly [number, string, 'repeated'?]> = messageTypes[name];
  for (const [key, [number, type, repeated]] of Object.entries(fields)) {
    const value = (message as Record<string, unknown>)[key];
    if (repeated)
      for (const each of (value as readonly unknown[] | undefined) ?? [])
        pieces.push(...writeField(number, type, each));
    else if (value) pieces.push(...writeField(number, type, value));
  }
  return Buffer.concat(pieces);
}

function writeField(number: number, type: string, value: unknown): Buffer[] {
  if (type === 'int' || type === 'bool') return [varint(number * 8), varint(Number(value))];
  const bytes = bytesFor(type, value);
  return [varint(number * 8 + 2), varint(bytes.length), bytes];
}

function bytesFor(type: string, value: unknown): Buffer {
  if (type === 'bytes') return value as Buffer;
  return type === 'text'
    ? bytesOf(value as string)
    : writeMessage(type as MessageName, value as object);
}

function varint(number: number): Buffer {
  if (number < 0) return varintOf(BigInt.asUintN(64, BigInt(number)));
  const bytes: number[] = [];
  for (; number >= 0x80; number = Math.floor(number / 0x80)) bytes.push((number % 0x80) | 0x80);
  return Buffer.of(...bytes, number);
}

function varintOf(number: bigint): Buffer {
  const bytes: number[] = [];
  for (; number >= 0x80n; number >>= 7n) bytes.push(Number(number & 0x7fn) | 0x80);
  return Buffer.of(...bytes, Number(number));
}
