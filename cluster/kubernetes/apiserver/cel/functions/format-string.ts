import { spend, traversalCost } from '../budget.ts';
import {
  durationType,
  fail,
  TypedValue,
  timestampType,
  toNumeric,
  typeNameOf,
  type Value,
} from '../values.ts';
import { formatTimeValue } from './times.ts';

const formatHex = (value: Value): string => {
  const bytes = typeof value === 'string' ? new TextEncoder().encode(value) : value;
  if (!(bytes instanceof Uint8Array)) return requireInteger(value, 'formatted as hex').toString(16);
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
};

const clauses: Readonly<Record<string, (value: Value, digits: number) => string>> = {
  s: (value) => formatValue(value, false),
  d: (value) => String(requireInteger(value, 'formatted as decimal')),
  b: (value) =>
    requireInteger(
      typeof value === 'boolean' ? BigInt(value) : value,
      'formatted as binary',
    ).toString(2),
  o: (value) => requireInteger(value, 'formatted as octal').toString(8),
  x: formatHex,
  X: (value) => formatHex(value).toUpperCase(),
  f: (value, digits) =>
    Number(value)
      .toFixed(digits)
      .replace(/(?<!\.\d*)\B(?=(\d{3})+(?!\d))/g, ','),
  e: (value, digits) => Number(value).toExponential(digits),
};

/**
 * Implements CEL's `format`, as in `'%s has %d'.format(['web', 3])`.
 * Upstream: cel-go ext/formatting.go.
 */
export function formatString(template: string, values: readonly Value[]): string {
  let nextIndex = 0;
  return template.replace(/%(?:\.(\d+))?(.?)/g, (_, digits: string | undefined, verb: string) => {
    if (verb === '%') return '%';
    if (nextIndex >= values.length) fail(`index ${nextIndex} out of range`);
    const clause =
      clauses[verb] ??
      fail(`could not parse formatting clause: unrecognized formatting clause "${verb}"`);
    const value = values[nextIndex++]!;
    spend(traversalCost(value));
    return clause(value, Math.min(Number(digits ?? 6), 100));
  });
}

function requireInteger(value: Value, description: string): bigint {
  const number = toNumeric(value);
  if (typeof number === 'bigint') return number;
  return fail(
    `error during formatting: only integers can be ${description}, was given ${typeNameOf(value)}`,
  );
}

/** Formats a value for `%s`. Inside a list or map, a value is written as a literal. */
function formatValue(value: Value, isNested: boolean): string {
  spend(0.5 + traversalCost(value));
  if (Array.isArray(value)) return `[${value.map((each) => formatValue(each, true)).join(', ')}]`;
  if (value instanceof Map) {
    const entries = [...value.keys()].map(
      (key) => `${formatValue(key, true)}:${formatValue(value.get(key), true)}`,
    );
    return `{${entries.sort().join(', ')}}`;
  }
  if (value instanceof Uint8Array)
    return (isNested ? 'b' : '') + formatValue(new TextDecoder().decode(value), isNested);
  if (value instanceof TypedValue)
    return [durationType, timestampType].includes(value.type)
      ? formatTimeValue(value as TypedValue<bigint>)
      : String(value.value);
  if (isNested && typeof value === 'number') return value.toFixed(6);
  return isNested && typeof value === 'string' ? JSON.stringify(value) : String(value);
}
