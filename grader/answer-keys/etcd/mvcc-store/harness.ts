import { MvccStore } from '#exercise/etcd/mvcc-store';
import { callAll } from '#suite';
import type { Operation } from './operations.ts';

export const put = (...args: Parameters<MvccStore['put']>): Operation => ['put', ...args];

/** Returns a put for each key, for tests in which the values don't matter. */
export const putKeys = (...keys: string[]): Operation[] =>
  keys.map((key) => put(key, `value of ${key}`));

export const deleteRange = (...args: Parameters<MvccStore['deleteRange']>): Operation => [
  'deleteRange',
  ...args,
];

export const compact = (revision: number): Operation => ['compact', revision];

/**
 * Creates a store and applies the calls to it in one round trip to the sandbox, which is much
 * faster than making them separately.
 */
export function createStore(...calls: Operation[]): MvccStore {
  const [store] = callAll([{ new: MvccStore }, ...toBatchSteps(0, calls)]);
  return store as MvccStore;
}

/** Makes the calls in order and ignores their results. */
export function applyCalls(on: object, ...calls: Operation[]): void {
  callAll(toBatchSteps(on, calls));
}

/**
 * Converts calls to batch steps. `on` is the target object, or the index of the step that creates
 * it.
 */
export function toBatchSteps(on: object | number, calls: readonly Operation[]) {
  return calls.map(([method, ...args]) => ({ on, method, args }));
}
