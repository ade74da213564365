import { fail, int, isInt, TypedValue, typeNameOf, uint, type Value } from '../values.ts';
import { defineEach, type Library } from './overload.ts';

const failConversion = (type: string) => fail(`type conversion error from 'string' to '${type}'`);
const identityTypes = ['bool', 'bytes', 'double', 'duration', 'int', 'string', 'timestamp', 'uint'];

/**
 * CEL's type conversion functions.
 * Upstream: cel-spec doc/langdef.md, Types and Conversions.
 */
export const conversions: Library = {
  ...defineEach(identityTypes, (type) => ({
    [`${type}(${type}) ${type}`]: (value: Value) => value,
  })),
  'dyn(A) dyn': (value: Value) => value,
  'type(A) type': (value: Value) => new TypedValue('type', typeNameOf(value)),
  'bool(string) bool': (text: string) =>
    /^(1|t|T|true|True|TRUE)$/.test(text) ||
    (/^(0|f|F|false|False|FALSE)$/.test(text) ? false : failConversion('bool')),
  'bytes(string) bytes': (text: string) => new TextEncoder().encode(text),
  'int(uint) int': ({ value }: TypedValue<bigint>) => int(value),
  'int(double) int': (value: number) => int(truncate(value)),
  'int(string) int': (text: string) =>
    /^[+-]?\d{1,40}$/.test(text) && isInt(BigInt(text)) ? BigInt(text) : failConversion('int'),
  'uint(int) uint': uint,
  'uint(double) uint': (value: number) => uint(truncate(value)),
  'uint(string) uint': (text: string) =>
    /^\d{1,40}$/.test(text) ? uint(BigInt(text)) : failConversion('uint'),
  'double(int) double': (value: bigint) => Number(value),
  'double(uint) double': ({ value }: TypedValue<bigint>) => Number(value),
  'double(string) double': parseDouble,
  'string(bool) string': String,
  'string(int) string': String,
  'string(uint) string': ({ value }: TypedValue<bigint>) => String(value),
  'string(double) string': formatDouble,
  'string(bytes) string': (bytes: Uint8Array) =>
    new TextDecoder('utf-8', { fatal: true }).decode(bytes),
};

function truncate(value: number): bigint {
  return Number.isFinite(value) ? BigInt(Math.trunc(value)) : fail('integer overflow');
}

function parseDouble(text: string): number {
  if (/^[+-]?inf(inity)?$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  return /^([+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?|nan)$/i.test(text)
    ? Number(text)
    : failConversion('double');
}

/** Formats a number like Go's `%g`. */
function formatDouble(value: number): string {
  if (!Number.isFinite(value)) return String(value).replace(/^I/, '+I').replace('inity', '');
  const magnitude = Math.abs(value);
  if (magnitude === 0 || (magnitude >= 1e-4 && magnitude < 1e6)) return String(value);
  return value.toExponential().replace(/(?<=e[+-])\d$/, '0$&');
}
