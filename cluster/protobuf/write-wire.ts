import type { WireField } from './read-wire.ts';

/** Joins fields into a protobuf message. The inverse of `readWire`. */
export function writeWire(fields: readonly WireField[]): Buffer {
  return Buffer.concat(fields.flatMap(writeField));
}

function writeField({ number, value }: WireField): Uint8Array[] {
  return typeof value === 'bigint'
    ? [writeVarint(number * 8), writeVarint(value)]
    : [writeVarint(number * 8 + 2), writeVarint(value.length), value];
}

function writeVarint(value: number | bigint): Uint8Array {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  return Uint8Array.of(...bytes, Number(rest));
}
