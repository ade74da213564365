// Lets a suite check the time and memory complexity of the learner's code without timing it.
// `runBeside` runs a function inside the learner's sandbox, where it patches the built-in
// collections and counts how they're used.
import { runBeside } from './run-beside.ts';

/** A method name on the learner's object, followed by its arguments. */
type Call = readonly [method: string, ...args: unknown[]];

/**
 * Counts the entries that a call iterates over, as a measure of work that is the same on every
 * machine. It covers maps, objects, and the methods of arrays and sets. A `for` loop over an array
 * or set isn't counted, because patching their iterators would slow Node down permanently.
 */
export function countLooks(target: object, call: Call): number {
  return runBeside(target, measureCalls, 'visits', target as Methods, [call], 1)[0];
}

/**
 * Repeats the calls `times` times and returns the final size of the largest array, map or set that
 * they added to.
 */
export function countLeft(target: object, calls: readonly Call[], times: number): number {
  return findLeak(target, calls, times).size;
}

/** The largest collection that a series of calls leaves behind. */
export interface Leak {
  readonly size: number;
  /**
   * Use this as the `cause` of a failure to show the line that fills the collection. Missing if the
   * collection is small.
   */
  readonly cause?: unknown;
}

/** Like `countLeft`, but also finds the line of the learner's code that fills the collection. */
export function findLeak(target: object, calls: readonly Call[], times: number): Leak {
  const [size, rethrow] = runBeside(
    target,
    measureCalls,
    'retained',
    target as Methods,
    calls,
    times,
  );
  try {
    // A stack trace only leaves the sandbox with a thrown error.
    rethrow();
    return { size };
  } catch (cause) {
    return { size, cause };
  }
}

type Method = (this: unknown, ...args: unknown[]) => unknown;
type Methods = Record<string | symbol, Method>;
type Entries = { readonly size?: number; readonly length?: number };

/**
 * Runs the calls with the built-in collection methods patched. This function is sent to the sandbox
 * as source text, so it can't use anything else in this file. While the patches are active, it only
 * uses indexed loops, which aren't counted.
 */
function measureCalls(
  metric: 'visits' | 'retained',
  target: Methods,
  calls: readonly Call[],
  times: number,
): [count: number, rethrow: () => void] {
  const { apply } = Reflect;
  const { set } = Map.prototype;
  // Capturing a stack is expensive, so only collections of at least this size get one.
  const minSizeForStack = 20;
  const filled = new Map<Entries, Error | undefined>();
  const originals: [Methods, string | symbol, Method][] = [];
  let visits = 0;

  const sizeOf = ({ size, length = 0 }: Entries) => size ?? length;
  const patch = (
    owner: object,
    names: (string | symbol)[],
    onCall: (collection: Entries, result: Entries) => void,
  ) => {
    for (let i = 0; i < names.length; i++) {
      const methods = owner as Methods;
      const name = names[i]!;
      const method = methods[name]!;
      originals[originals.length] = [methods, name, method];
      methods[name] = function (...args) {
        const result = apply(method, this, args);
        onCall(this as Entries, result as Entries);
        return result;
      };
    }
  };
  const patchIteration = () => {
    const countEntries = (collection: Entries) => {
      visits += sizeOf(collection);
    };
    const searches = ['includes', 'indexOf', 'find', 'findIndex', 'findLast', 'some', 'every'];
    const walks = ['filter', 'map', 'flatMap', 'forEach', 'reduce'];
    patch(Map.prototype, [Symbol.iterator, 'entries', 'keys', 'values', 'forEach'], countEntries);
    patch(Set.prototype, ['forEach'], countEntries);
    patch(Object, ['keys', 'values', 'entries'], (_collection, result) => countEntries(result));
    patch(Array.prototype, [...searches, ...walks], countEntries);
  };
  const patchInsertion = () => {
    const trackGrowth = (collection: Entries) => {
      const origin =
        filled.get(collection) ??
        (sizeOf(collection) >= minSizeForStack ? new Error('it grows') : undefined);
      apply(set, filled, [collection, origin]);
    };
    patch(Map.prototype, ['set'], trackGrowth);
    patch(Array.prototype, ['push', 'unshift'], trackGrowth);
    patch(Set.prototype, ['add'], trackGrowth);
  };

  const resolvedCalls = calls.map(([method, ...args]) => ({ method: target[method]!, args }));
  try {
    if (metric === 'visits') patchIteration();
    else patchInsertion();
    for (let round = 0; round < times; round++) {
      for (let i = 0; i < resolvedCalls.length; i++)
        apply(resolvedCalls[i]!.method, target, resolvedCalls[i]!.args);
    }
  } finally {
    for (let i = 0; i < originals.length; i++)
      originals[i]![0][originals[i]![1]] = originals[i]![2];
  }
  const [largest = {}, origin] = [...filled].sort(([a], [b]) => sizeOf(b) - sizeOf(a))[0] ?? [];
  const rethrow = () => {
    if (origin) throw origin;
  };
  return [metric === 'visits' ? visits : sizeOf(largest), rethrow];
}
