// A polyfill for the iterator helpers (`map`, `filter`, `take` and so on), so that learner code can
// use them on Node versions that lack them.
import { type Callback, requireCallable } from './callback.ts';

type Source = globalThis.Iterator<unknown>;
type Steps = Generator<unknown, void>;

/** The prototype that all built-in iterators inherit from. */
export const iteratorPrototype: object = Object.getPrototypeOf(Object.getPrototypeOf([].values()));

/** The abstract Iterator class, which can be extended but not constructed. */
export function Iterator(): void {
  if (!new.target || new.target === Iterator)
    throw new TypeError('Abstract class Iterator not directly constructable');
}
Iterator.prototype = iteratorPrototype;

const helperPrototype: object = Object.create(iteratorPrototype, {
  [Symbol.toStringTag]: { value: 'Iterator Helper' },
});

/**
 * Wraps a generator as an iterator helper. It closes `source` itself if the generator hasn't
 * started, since the generator wouldn't.
 */
function createHelper(steps: Steps, source?: Source): Source {
  let unstartedSource = source;
  const next = () => {
    unstartedSource = undefined;
    return steps.next();
  };
  const close = () => {
    unstartedSource?.return?.();
    unstartedSource = undefined;
    return steps.return();
  };
  return Object.create(helperPrototype, { next: { value: next }, return: { value: close } });
}

function iterate(source: Source): Iterable<unknown> {
  return { [Symbol.iterator]: () => source };
}

/** Returns an iterable's iterator, or the value itself if it's already an iterator. */
function toIterator(value: unknown): Source {
  if (Object(value) !== value) throw new TypeError(`${String(value)} is not an object`);
  return (value as Partial<Iterable<unknown>>)[Symbol.iterator]?.() ?? (value as Source);
}

function toCount(limit: number): number {
  const count = Math.trunc(Number(limit));
  if (!(count >= 0)) throw new RangeError(`${limit} must be positive`);
  return count;
}

/** Lazily yields everything that `expand` returns for each value of the source. */
function expandEach(
  source: Source,
  expand: (value: unknown, index: number) => Iterable<unknown>,
): Source {
  function* steps(): Steps {
    let index = 0;
    for (const value of iterate(source)) yield* expand(value, index++);
  }
  return createHelper(steps(), source);
}

function* takeFirst(source: Source, count: number): Steps {
  let remaining = count;
  if (remaining === 0) return void source.return?.();
  for (const value of iterate(source)) {
    yield value;
    if (--remaining === 0) return;
  }
}

/** Finds the first value for which the truthiness of `test` equals `wanted`. */
function search(source: Source, test: Callback, wanted: boolean): { value: unknown } | undefined {
  requireCallable(test);
  let index = 0;
  for (const value of iterate(source)) {
    if (Boolean(test(value, index++)) === wanted) return { value };
  }
}

/**
 * Returns the iterator methods. It's a function because `Symbol.dispose` must be installed first.
 */
export const iteratorMethods = () => ({
  constructor: Iterator,
  [Symbol.toStringTag]: 'Iterator',
  [Symbol.dispose](this: Source): void {
    this.return?.();
  },
  map(this: Source, mapper: Callback): Source {
    requireCallable(mapper);
    return expandEach(this, (value, index) => [mapper(value, index)]);
  },
  filter(this: Source, test: Callback): Source {
    requireCallable(test);
    return expandEach(this, (value, index) => (test(value, index) ? [value] : []));
  },
  flatMap(this: Source, mapper: Callback): Source {
    requireCallable(mapper);
    return expandEach(this, (value, index) => iterate(toIterator(mapper(value, index))));
  },
  drop(this: Source, limit: number): Source {
    const count = toCount(limit);
    return expandEach(this, (value, index) => (index < count ? [] : [value]));
  },
  take(this: Source, limit: number): Source {
    return createHelper(takeFirst(this, toCount(limit)), this);
  },
  toArray(this: Source): unknown[] {
    return Array.from(iterate(this));
  },
  forEach(this: Source, visit: Callback): void {
    requireCallable(visit);
    search(this, (value, index) => void visit(value, index), true);
  },
  some(this: Source, test: Callback): boolean {
    return search(this, test, true) !== undefined;
  },
  every(this: Source, test: Callback): boolean {
    return search(this, test, false) === undefined;
  },
  find(this: Source, test: Callback): unknown {
    return search(this, test, true)?.value;
  },
  reduce(this: Source, reducer: (...args: unknown[]) => unknown, ...initial: unknown[]): unknown {
    requireCallable(reducer);
    let accumulator = initial;
    let index = 0;
    for (const value of iterate(this)) {
      accumulator = [accumulator.length > 0 ? reducer(accumulator[0], value, index) : value];
      index += 1;
    }
    if (accumulator.length === 0)
      throw new TypeError('Reduce of a done iterator with no initial value');
    return accumulator[0];
  },
});

export const iteratorStatics = {
  from(value: unknown): Source {
    const source = toIterator(typeof value === 'string' ? Object(value) : value);
    return source instanceof Iterator ? source : expandEach(source, (each) => [each]);
  },
  concat(...iterables: Iterable<unknown>[]): Source {
    for (const each of iterables) requireCallable(Object(each) === each && each[Symbol.iterator]);
    return expandEach(iterables.values(), (each) => each as Iterable<unknown>);
  },
};
