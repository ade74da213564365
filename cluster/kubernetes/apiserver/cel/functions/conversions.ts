import { fail, int, isInt, Typed, typeNameOf, uint, type Value } from '../values.ts';
import { forEach, type Library } from './overload.ts';

const refuse = (type: string) => fail(`type conversion error from 'string' to '${type}'`);
const same = ['bool', 'bytes', 'double', 'duration', 'int', 'string', 'timestamp', 'uint'];

/** Upstream: cel-spec doc/langdef.md, Types and Conversions. */
export const conversions: Library = {
  ...forEach(same, (type) => ({ [`${type}(${type}) ${type}`]: (value: Value) => value })),
  'dyn(A) dyn': (value: Value) => value,
  'type(A) type': (value: Value) => new Typed('type', typeNameOf(value)),
  'bool(string) bool': (text: string) =>
    /^(1|t|T|true|True|TRUE)$/.test(text) ||
    (/^(0|f|F|false|False|FALSE)$/.test(text) ? false : refuse('bool')),
  'bytes(string) bytes': (text: string) => new TextEncoder().encode(text),
  'int(uint) int': ({ value }: Typed<bigint>) => int(value),
  'int(double) int': (value: number) => int(truncate(value)),
  'int(string) int': (text: string) =>
    /^[+-]?\d{1,40}$/.test(text) && isInt(BigInt(text)) ? BigInt(text) : refuse('int'),
  'uint(int) uint': uint,
  'uint(double) uint': (value: number) => uint(truncate(value)),
  'uint(string) uint': (text: string) =>
    /^\d{1,40}$/.test(text) ? uint(BigInt(text)) : refuse('uint'),
  'double(int) double': (value: bigint) => Number(value),
  'double(uint) double': ({ value }: Typed<bigint>) => Number(value),
  'double(string) double': readDouble,
  'string(bool) string': String,
  'string(int) string': String,
  'string(uint) string': ({ value }: Typed<bigint>) => String(value),
  'string(double) string': tellDouble,
  'string(bytes) string': (bytes: Uint8Array) =>
    new TextDecoder('utf-8', { fatal: true }).decode(bytes),
};

function truncate(value: number): bigint {
  return Number.isFinite(value) ? BigInt(Math.trunc(value)) : fail('integer overflow');
}

function readDouble(text: string): number {
  if (/^[+-]?inf(inity)?$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  return /^([+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?|nan)$/i.test(text)
    ? Number(text)
    : refuse('double');
}

/** As Go's `%g`. */
function tellDouble(value: number): string {
  if (!Number.isFinite(value)) return String(value).replace(/^I/, '+I').replace('inity', '');
  const size = Math.abs(value);
  if (size === 0 || (size >= 1e-4 && size < 1e6)) return String(value);
  return value.toExponential().replace(/(?<=e[+-])\d$/, '0$&');
}
