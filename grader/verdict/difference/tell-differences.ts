import { printBriefly } from '../print-briefly.ts';
import { printValue } from '../print-value.ts';
import { compareValues } from './compare-values.ts';
import { type Difference, Excerpt, missing } from './difference.ts';

/** A difference as a record tells it: null stands for a field or an item that is not there, or that must not be there. */
export interface ToldDifference {
  readonly at: string;
  readonly expected: string | null;
  readonly received: string | null;
}

/** So many differences are told; the whole values show the others. */
const most = 6;
/** Characters of a value. */
const longest = 200;

/**
 * Where a value is not what was expected; none where what differs cannot be told by parts. If `isPart`, it may have more fields than
 * were expected.
 */
export function tellDifferences(
  expected: unknown,
  received: unknown,
  isPart = false,
): ToldDifference[] {
  const [found] = [false, true]
    .map((strict) => takeSome(compareValues(expected, received, { strict, isPart })))
    .filter((differences) => differences.length > 0);
  return (found ?? []).map(tellDifference);
}

function takeSome(differences: Iterable<Difference>): Difference[] {
  const taken: Difference[] = [];
  for (const difference of differences) {
    taken.push(difference);
    if (taken.length === most) break;
  }
  return taken;
}

function tellDifference({ at, expected, received }: Difference): ToldDifference {
  const told = { at, expected: print(expected), received: print(received) };
  if (told.expected !== told.received || expected instanceof Excerpt) return told;
  // They differ in something that the short form leaves out.
  const inFull = (value: unknown) => printValue(value, { limit: longest });
  return { at, expected: inFull(expected), received: inFull(received) };
}

function print(value: unknown): string | null {
  if (value === missing) return null;
  return value instanceof Excerpt ? value.text : printBriefly(value, longest);
}
