import { type Message, type MessageName, messageTypes } from './message-types.ts';
import { decodeText } from './text.ts';

type Values = Record<string, unknown>;
type Fields = Record<string, readonly [number, string, 'repeated'?]>;

/** Decodes a protobuf message, skipping unknown fields. Throws RangeError if it's truncated. */
export function readMessage<Name extends MessageName>(name: Name, bytes: Buffer): Message<Name> {
  const values = getDefaults(name);
  const reader = new Reader(bytes);
  while (!reader.atEnd) {
    const tag = reader.int();
    const field = fieldsByNumber(name).get(Math.floor(tag / 8));
    const raw = reader.value(tag % 8);
    if (field) setField(values, field, raw);
  }
  return values as Message<Name>;
}

interface KnownField {
  readonly key: string;
  readonly type: string;
  readonly repeated: boolean;
}

function setField(values: Values, { key, type, repeated }: KnownField, raw: number | Buffer): void {
  if (!repeated) values[key] = convert(type, raw);
  // A packed repeated field.
  else if (type === 'int' && typeof raw !== 'number')
    for (const reader = new Reader(raw); !reader.atEnd; ) push(values, key, reader.int());
  else push(values, key, convert(type, raw));
}

function push(values: Values, key: string, value: unknown): void {
  (values[key] as unknown[]).push(value);
}

function convert(type: string, raw: number | Buffer): unknown {
  if (type === 'int') return raw;
  if (type === 'bool') return raw !== 0;
  if (typeof raw === 'number') throw new RangeError('expected a string, but got a number');
  if (type === 'bytes') return raw;
  return type === 'text' ? decodeText(raw) : readMessage(type as MessageName, raw);
}

function getDefaults(name: MessageName): Values {
  const zeroValues: Values = { int: 0, bool: false, text: '', bytes: Buffer.alloc(0) };
  const fields = Object.entries(messageTypes[name] as Fields);
  return Object.fromEntries(
    fields.map(([key, [, type, repeated]]) => [key, repeated ? [] : zeroValues[type]]),
  );
}

const fieldCache = new Map<MessageName, ReadonlyMap<number, KnownField>>();

function fieldsByNumber(name: MessageName): ReadonlyMap<number, KnownField> {
  const cached = fieldCache.get(name);
  if (cached) return cached;
  const fields = Object.entries(messageTypes[name] as Fields).map(
    ([key, [number, type, repeated]]) => [number, { key, type, repeated: !!repeated }] as const,
  );
  const byNumber = new Map(fields);
  fieldCache.set(name, byNumber);
  return byNumber;
}

/** Reads the protobuf wire format. Upstream: https://protobuf.dev/programming-guides/encoding/. */
class Reader {
  readonly #bytes: Buffer;
  #offset = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get atEnd(): boolean {
    return this.#offset >= this.#bytes.length;
  }

  /** Reads a varint. Values above 2^53 lose precision. */
  int(): number {
    let number = 0;
    for (let i = 0; i < 10; i++) {
      const byte = this.#readBytes(1)[0]!;
      number += (byte & 0x7f) * 2 ** (7 * i);
      if (byte < 0x80) return number < 2 ** 63 ? number : this.#rereadNegative(i + 1);
    }
    throw new RangeError('a number is longer than ten bytes');
  }

  /** Reads a value of the given wire type. */
  value(wireType: number): number | Buffer {
    if (wireType === 0) return this.int();
    if (wireType === 1) return this.#readBytes(8);
    if (wireType === 2) return this.#readBytes(this.int());
    if (wireType === 5) return this.#readBytes(4);
    throw new RangeError(`unknown wire type ${wireType}`);
  }

  #readBytes(length: number): Buffer {
    const end = this.#offset + length;
    if (end > this.#bytes.length) throw new RangeError('unexpected end of message');
    const taken = this.#bytes.subarray(this.#offset, end);
    this.#offset = end;
    return taken;
  }

  /** Rereads the last `length` bytes at full precision, because -1 is encoded as 2^64 - 1. */
  #rereadNegative(length: number): number {
    const bytes = this.#bytes.subarray(this.#offset - length, this.#offset);
    const number = bytes.reduceRight((sum, byte) => (sum << 7n) | BigInt(byte & 0x7f), 0n);
    return Number(BigInt.asIntN(64, number));
  }
}
