import { spend, traversalCost } from '../budget.ts';
import {
  durationType,
  fail,
  numberIn,
  Typed,
  timestampType,
  typeNameOf,
  type Value,
} from '../values.ts';
import { tellTime } from './times.ts';

const hex = (value: Value): string => {
  const bytes = typeof value === 'string' ? new TextEncoder().encode(value) : value;
  if (!(bytes instanceof Uint8Array)) return whole(value, 'formatted as hex').toString(16);
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
};

const clauses: Readonly<Record<string, (value: Value, digits: number) => string>> = {
  s: (value) => tell(value, false),
  d: (value) => String(whole(value, 'formatted as decimal')),
  b: (value) =>
    whole(typeof value === 'boolean' ? BigInt(value) : value, 'formatted as binary').toString(2),
  o: (value) => whole(value, 'formatted as octal').toString(8),
  x: hex,
  X: (value) => hex(value).toUpperCase(),
  f: (value, digits) =>
    Number(value)
      .toFixed(digits)
      .replace(/(?<!\.\d*)\B(?=(\d{3})+(?!\d))/g, ','),
  e: (value, digits) => Number(value).toExponential(digits),
};

/** `'%s has %d'.format(['web', 3])`. Upstream: cel-go ext/formatting.go. */
export function formatText(template: string, values: readonly Value[]): string {
  let next = 0;
  return template.replace(/%(?:\.(\d+))?(.?)/g, (_, digits: string | undefined, letter: string) => {
    if (letter === '%') return '%';
    if (next >= values.length) fail(`index ${next} out of range`);
    const clause =
      clauses[letter] ??
      fail(`could not parse formatting clause: unrecognized formatting clause "${letter}"`);
    const value = values[next++]!;
    spend(traversalCost(value));
    return clause(value, Math.min(Number(digits ?? 6), 100));
  });
}

function whole(value: Value, how: string): bigint {
  const number = numberIn(value);
  if (typeof number === 'bigint') return number;
  return fail(
    `error during formatting: only integers can be ${how}, was given ${typeNameOf(value)}`,
  );
}

/** In a list or map, a value looks like its literal. */
function tell(value: Value, isInner: boolean): string {
  spend(0.5 + traversalCost(value));
  if (Array.isArray(value)) return `[${value.map((each) => tell(each, true)).join(', ')}]`;
  if (value instanceof Map) {
    const entries = [...value.keys()].map(
      (key) => `${tell(key, true)}:${tell(value.get(key), true)}`,
    );
    return `{${entries.sort().join(', ')}}`;
  }
  if (value instanceof Uint8Array)
    return (isInner ? 'b' : '') + tell(new TextDecoder().decode(value), isInner);
  if (value instanceof Typed)
    return [durationType, timestampType].includes(value.type)
      ? tellTime(value as Typed<bigint>)
      : String(value.value);
  if (isInner && typeof value === 'number') return value.toFixed(6);
  return isInner && typeof value === 'string' ? JSON.stringify(value) : String(value);
}
