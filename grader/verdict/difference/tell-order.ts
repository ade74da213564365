import { isRecord, printValue } from '../print-value.ts';
import { type Difference, fieldAt } from './difference.ts';

/** Longer lists are told by one field of each item. */
const longest = 200;
/** So many fields of the first item are tried. */
const mostFields = 500;

/** The difference between two lists that have the same items in another order. */
export function tellOrder(
  at: string,
  expected: readonly unknown[],
  received: readonly unknown[],
): Difference {
  const order = at ? `the order of ${at}` : 'the order';
  const field = isLong(received) ? findTellingField(received) : undefined;
  const read = (item: unknown) => (field ? readField(item, field) : item);
  const [wanted, came] = [expected.map(read), received.map(read)];
  // A matcher, such as expect.any(Object), has no such field.
  if (!field || !came.every((each) => wanted.includes(each)))
    return { at: order, expected, received };
  return {
    at: `${order} (${field.reduce(fieldAt, '')} of each)`,
    expected: wanted,
    received: came,
  };
}

function isLong(items: readonly unknown[]): boolean {
  return printValue(items, { limit: longest }).length > longest;
}

type Path = readonly string[];

/** The first field that tells all items apart that are not equal. */
function findTellingField(items: readonly unknown[]): Path | undefined {
  const kinds = countKinds(items.map((item) => printValue(item)));
  let tried = 0;
  for (const path of fieldsOf(items.find(isRecord))) {
    if (countKinds(items.map((item) => readField(item, path))) === kinds) return path;
    tried += 1;
    if (tried === mostFields) break;
  }
  return undefined;
}

function countKinds(values: readonly unknown[]): number {
  return new Set(values).size;
}

/** The ways to all values without parts. */
function* fieldsOf(value: unknown, path: Path = []): Iterable<Path> {
  if (isRecord(value))
    for (const [key, part] of Object.entries(value)) yield* fieldsOf(part, [...path, key]);
  else if (path.length > 0 && !Array.isArray(value)) yield path;
}

function readField(item: unknown, path: Path): unknown {
  return path.reduce((part, key) => (isRecord(part) ? part[key] : undefined), item);
}
