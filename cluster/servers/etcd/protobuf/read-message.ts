import { type Message, type MessageName, messageTypes } from './message-types.ts';
import { textOf } from './text.ts';

type Values = Record<string, unknown>;
type Fields = Record<string, readonly [number, string, 'repeated'?]>;

/** Reads a message from its bytes. Fields that it does not know are skipped. Throws RangeError if the bytes end too early. */
export function readMessage<Name extends MessageName>(name: Name, bytes: Buffer): Message<Name> {
  const values = defaultsOf(name);
  const reader = new Reader(bytes);
  while (!reader.atEnd) {
    const tag = reader.int();
    const field = fieldsByNumber(name).get(Math.floor(tag / 8));
    const raw = reader.value(tag % 8);
    if (field) take(values, field, raw);
  }
  return values as Message<Name>;
}

interface KnownField {
  readonly key: string;
  readonly type: string;
  readonly repeated: boolean;
}

function take(values: Values, { key, type, repeated }: KnownField, raw: number | Buffer): void {
  if (!repeated) values[key] = convert(type, raw);
  // Lists of numbers come in one piece.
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
  return type === 'text' ? textOf(raw) : readMessage(type as MessageName, raw);
}

function defaultsOf(name: MessageName): Values {
  const none: Values = { int: 0, bool: false, text: '', bytes: Buffer.alloc(0) };
  const fields = Object.entries(messageTypes[name] as Fields);
  return Object.fromEntries(
    fields.map(([key, [, type, repeated]]) => [key, repeated ? [] : none[type]]),
  );
}

const known = new Map<MessageName, ReadonlyMap<number, KnownField>>();

function fieldsByNumber(name: MessageName): ReadonlyMap<number, KnownField> {
  const found = known.get(name);
  if (found) return found;
  const fields = Object.entries(messageTypes[name] as Fields).map(
    ([key, [number, type, repeated]]) => [number, { key, type, repeated: !!repeated }] as const,
  );
  const made = new Map(fields);
  known.set(name, made);
  return made;
}

/** Upstream: https://protobuf.dev/programming-guides/encoding/. */
class Reader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get atEnd(): boolean {
    return this.#at >= this.#bytes.length;
  }

  /** A varint. Above 2^53 it is not exact. */
  int(): number {
    let number = 0;
    for (let i = 0; i < 10; i++) {
      const byte = this.#take(1)[0]!;
      number += (byte & 0x7f) * 2 ** (7 * i);
      if (byte < 0x80) return number < 2 ** 63 ? number : this.#negative(i + 1);
    }
    throw new RangeError('a number is longer than ten bytes');
  }

  /** A value of one of the wire types. */
  value(wireType: number): number | Buffer {
    if (wireType === 0) return this.int();
    if (wireType === 1) return this.#take(8);
    if (wireType === 2) return this.#take(this.int());
    if (wireType === 5) return this.#take(4);
    throw new RangeError(`unknown wire type ${wireType}`);
  }

  #take(length: number): Buffer {
    const end = this.#at + length;
    if (end > this.#bytes.length) throw new RangeError('unexpected end of message');
    const taken = this.#bytes.subarray(this.#at, end);
    this.#at = end;
    return taken;
  }

  /** The same bytes again, exactly: -1 is 2^64 - 1. */
  #negative(length: number): number {
    const bytes = this.#bytes.subarray(this.#at - length, this.#at);
    const number = bytes.reduceRight((sum, byte) => (sum << 7n) | BigInt(byte & 0x7f), 0n);
    return Number(BigInt.asIntN(64, number));
  }
}
