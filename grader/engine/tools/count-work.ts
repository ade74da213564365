import { runBeside } from './run-beside.ts';

/** A method of the learner's object, and its arguments. */
type Call = readonly [method: string, ...args: unknown[]];

/**
 * How many entries this call of a learner's object goes through: those of a map, of an object, and of arrays and sets by their
 * methods. It is the same number on every machine. A loop over an array or a set is not seen: node would be slower for ever
 * after somebody has listened to it.
 */
export function countLooks(target: object, call: Call): number {
  return runBeside(target, watchCalls, 'looks', target as Methods, [call], 1)[0];
}

/** Makes these calls so many times. Gives how many entries the largest array, map or set has in the end that they put something into. */
export function countLeft(target: object, calls: readonly Call[], times: number): number {
  return findLeak(target, calls, times).size;
}

/** The largest collection that some calls leave behind. */
export interface Leak {
  readonly size: number;
  /** Make this the `cause` of a failure to show the line that fills the collection. Missing if it has few entries. */
  readonly cause?: unknown;
}

/** Like `countLeft`, but also finds the line of the learner's code that fills the collection. */
export function findLeak(target: object, calls: readonly Call[], times: number): Leak {
  const [size, rethrow] = runBeside(target, watchCalls, 'left', target as Methods, calls, times);
  try {
    // A stack leaves the sandbox only with an error that is thrown.
    rethrow();
    return { size };
  } catch (cause) {
    return { size, cause };
  }
}

type Method = (this: unknown, ...args: unknown[]) => unknown;
type Methods = Record<string | symbol, Method>;
type Entries = { readonly size?: number; readonly length?: number };

/** Goes to the learner's code as text, so it uses nothing of this file. While it listens, it only counts up indexes itself. */
function watchCalls(
  what: 'looks' | 'left',
  target: Methods,
  calls: readonly Call[],
  times: number,
): [count: number, rethrow: () => void] {
  const { apply } = Reflect;
  const { set } = Map.prototype;
  // A stack is costly, so only a collection of this size gets one.
  const large = 20;
  const filled = new Map<Entries, Error | undefined>();
  const usual: [Methods, string | symbol, Method][] = [];
  let looks = 0;

  const sizeOf = ({ size, length = 0 }: Entries) => size ?? length;
  const listen = (
    to: object,
    names: (string | symbol)[],
    hear: (on: Entries, gave: Entries) => void,
  ) => {
    for (let i = 0; i < names.length; i++) {
      const [methods, name] = [to as Methods, names[i]!];
      const method = methods[name]!;
      usual[usual.length] = [methods, name, method];
      methods[name] = function (...args) {
        const gave = apply(method, this, args);
        hear(this as Entries, gave as Entries);
        return gave;
      };
    }
  };
  const listenToLooks = () => {
    const all = (on: Entries) => {
      looks += sizeOf(on);
    };
    const searches = ['includes', 'indexOf', 'find', 'findIndex', 'findLast', 'some', 'every'];
    const walks = ['filter', 'map', 'flatMap', 'forEach', 'reduce'];
    listen(Map.prototype, [Symbol.iterator, 'entries', 'keys', 'values', 'forEach'], all);
    listen(Set.prototype, ['forEach'], all);
    listen(Object, ['keys', 'values', 'entries'], (_on, gave) => all(gave));
    listen(Array.prototype, [...searches, ...walks], all);
  };
  const listenToFilling = () => {
    const fill = (on: Entries) => {
      const origin = filled.get(on) ?? (sizeOf(on) >= large ? new Error('it grows') : undefined);
      apply(set, filled, [on, origin]);
    };
    listen(Map.prototype, ['set'], fill);
    listen(Array.prototype, ['push', 'unshift'], fill);
    listen(Set.prototype, ['add'], fill);
  };

  const work = calls.map(([method, ...args]) => ({ method: target[method]!, args }));
  try {
    if (what === 'looks') listenToLooks();
    else listenToFilling();
    for (let turn = 0; turn < times; turn++)
      for (let i = 0; i < work.length; i++) apply(work[i]!.method, target, work[i]!.args);
  } finally {
    for (let i = 0; i < usual.length; i++) usual[i]![0][usual[i]![1]] = usual[i]![2];
  }
  const [largest = {}, origin] = [...filled].sort(([a], [b]) => sizeOf(b) - sizeOf(a))[0] ?? [];
  const rethrow = () => {
    if (origin) throw origin;
  };
  return [what === 'looks' ? looks : sizeOf(largest), rethrow];
}
