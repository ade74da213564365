import { isRecord, printValue } from '../print-value.ts';
import { appendKey, type Difference } from './difference.ts';

/** An array that prints longer than this is represented by one field of each item, or one item. */
const maxListChars = 200;
/** The number of the first item's fields to try. */
const maxFieldsTried = 500;

/** Describes two arrays that have the same items in a different order. */
export function describeReordering(
  at: string,
  expected: readonly unknown[],
  received: readonly unknown[],
  firstMoved: number,
): Difference {
  const order = at ? `the order of ${at}` : 'the order';
  const field = isLong(received) ? findDistinguishingField(received) : undefined;
  if (!field && isLong(received)) {
    const where = `${order} (item [${firstMoved}])`;
    return { at: where, expected: expected[firstMoved], received: received[firstMoved] };
  }
  const read = (item: unknown) => (field ? readField(item, field) : item);
  const expectedKeys = expected.map(read);
  const receivedKeys = received.map(read);
  // A matcher such as expect.any(Object) doesn't have the field.
  if (!field || !receivedKeys.every((each) => expectedKeys.includes(each)))
    return { at: order, expected, received };
  return {
    at: `${order} (${field.reduce(appendKey, '')} of each)`,
    expected: expectedKeys,
    received: receivedKeys,
  };
}

function isLong(items: readonly unknown[]): boolean {
  return printValue(items, { limit: maxListChars }).length > maxListChars;
}

type Path = readonly string[];

/** Returns the first field that distinguishes all unequal items. */
function findDistinguishingField(items: readonly unknown[]): Path | undefined {
  const distinctCount = countDistinct(items.map((item) => printValue(item)));
  let tried = 0;
  for (const path of leafPaths(items.find(isRecord))) {
    if (countDistinct(items.map((item) => readField(item, path))) === distinctCount) return path;
    tried += 1;
    if (tried === maxFieldsTried) break;
  }
  return undefined;
}

function countDistinct(values: readonly unknown[]): number {
  return new Set(values).size;
}

/** Yields the paths of all leaf values. */
function* leafPaths(value: unknown, path: Path = []): Iterable<Path> {
  if (isRecord(value)) {
    for (const [key, part] of Object.entries(value)) yield* leafPaths(part, [...path, key]);
  } else if (path.length > 0 && !Array.isArray(value)) {
    yield path;
  }
}

function readField(item: unknown, path: Path): unknown {
  return path.reduce((part, key) => (isRecord(part) ? part[key] : undefined), item);
}
