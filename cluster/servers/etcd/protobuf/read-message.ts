import { readPacked, readWire, toInteger, type WireField } from '../../../protobuf/read-wire.ts';
import { type Message, type MessageName, messageTypes } from './message-types.ts';
import { decodeText } from './text.ts';

type Values = Record<string, unknown>;
type Fields = Record<string, readonly [number, string, 'repeated'?]>;

/** Decodes a protobuf message, skipping unknown fields. Throws RangeError if it's malformed. */
export function readMessage<Name extends MessageName>(
  name: Name,
  bytes: Uint8Array,
): Message<Name> {
  const values = getDefaults(name);
  for (const { number, value } of readWire(bytes)) {
    const field = fieldsByNumber(name).get(number);
    if (field) setField(values, field, value);
  }
  return values as Message<Name>;
}

interface KnownField {
  readonly key: string;
  readonly type: string;
  readonly repeated: boolean;
}

function setField(
  values: Values,
  { key, type, repeated }: KnownField,
  raw: WireField['value'],
): void {
  if (!repeated) {
    values[key] = convert(type, raw);
  } else if (type === 'int' && typeof raw !== 'bigint') {
    for (const varint of readPacked(raw)) push(values, key, toInteger(varint));
  } else {
    push(values, key, convert(type, raw));
  }
}

function push(values: Values, key: string, value: unknown): void {
  (values[key] as unknown[]).push(value);
}

function convert(type: string, raw: WireField['value']): unknown {
  const isNumeric = type === 'int' || type === 'bool';
  if (isNumeric !== (typeof raw === 'bigint'))
    throw new RangeError(`proto: wrong wireType for a field of type ${type}`);
  if (typeof raw === 'bigint') return type === 'int' ? toInteger(raw) : raw !== 0n;
  if (type !== 'bytes' && type !== 'text') return readMessage(type as MessageName, raw);
  const buffer = Buffer.from(raw.buffer, raw.byteOffset, raw.length);
  return type === 'text' ? decodeText(buffer) : buffer;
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
