import { type Callback, requireCallable } from './callback.ts';

type Source = globalThis.Iterator<unknown>;
type Steps = Generator<unknown, void>;

/** What all iterators of the language inherit from. */
export const iteratorPrototype: object = Object.getPrototypeOf(Object.getPrototypeOf([].values()));

/** The class of all iterators, which can only be extended. */
export function Iterator(): void {
  if (!new.target || new.target === Iterator)
    throw new TypeError('Abstract class Iterator not directly constructable');
}
Iterator.prototype = iteratorPrototype;

const helperPrototype: object = Object.create(iteratorPrototype, {
  [Symbol.toStringTag]: { value: 'Iterator Helper' },
});

/** A generator that has not begun would end without closing its source. */
function makeHelper(steps: Steps, source?: Source): Source {
  let unbegun = source;
  const next = () => {
    unbegun = undefined;
    return steps.next();
  };
  const close = () => {
    unbegun?.return?.();
    unbegun = undefined;
    return steps.return();
  };
  return Object.create(helperPrototype, { next: { value: next }, return: { value: close } });
}

function iterate(source: Source): Iterable<unknown> {
  return { [Symbol.iterator]: () => source };
}

/** The iterator of an iterable object, or an iterator itself. */
function toIterator(value: unknown): Source {
  if (Object(value) !== value) throw new TypeError(`${String(value)} is not an object`);
  return (value as Partial<Iterable<unknown>>)[Symbol.iterator]?.() ?? (value as Source);
}

function toCount(limit: number): number {
  const count = Math.trunc(Number(limit));
  if (!(count >= 0)) throw new RangeError(`${limit} must be positive`);
  return count;
}

/** Gives, for each value of the source, all values that `expand` makes of it. */
function expandEach(
  source: Source,
  expand: (value: unknown, index: number) => Iterable<unknown>,
): Source {
  function* steps(): Steps {
    let index = 0;
    for (const value of iterate(source)) yield* expand(value, index++);
  }
  return makeHelper(steps(), source);
}

function* takeFirst(source: Source, count: number): Steps {
  let left = count;
  if (left === 0) return void source.return?.();
  for (const value of iterate(source)) {
    yield value;
    if (--left === 0) return;
  }
}

/** The first value for which the callback's answer is as wanted. */
function search(source: Source, test: Callback, wanted: boolean): { value: unknown } | undefined {
  requireCallable(test);
  let index = 0;
  for (const value of iterate(source))
    if (Boolean(test(value, index++)) === wanted) return { value };
}

/** Made once `Symbol.dispose` is there. */
export const iteratorMethods = () => ({
  constructor: Iterator,
  [Symbol.toStringTag]: 'Iterator',
  [Symbol.dispose](this: Source): void {
    this.return?.();
  },
  map(this: Source, change: Callback): Source {
    requireCallable(change);
    return expandEach(this, (value, index) => [change(value, index)]);
  },
  filter(this: Source, test: Callback): Source {
    requireCallable(test);
    return expandEach(this, (value, index) => (test(value, index) ? [value] : []));
  },
  flatMap(this: Source, change: Callback): Source {
    requireCallable(change);
    return expandEach(this, (value, index) => iterate(toIterator(change(value, index))));
  },
  drop(this: Source, limit: number): Source {
    const count = toCount(limit);
    return expandEach(this, (value, index) => (index < count ? [] : [value]));
  },
  take(this: Source, limit: number): Source {
    return makeHelper(takeFirst(this, toCount(limit)), this);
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
  reduce(this: Source, join: (...args: unknown[]) => unknown, ...initial: unknown[]): unknown {
    requireCallable(join);
    let sum = initial;
    let index = 0;
    for (const value of iterate(this)) {
      sum = [sum.length > 0 ? join(sum[0], value, index) : value];
      index += 1;
    }
    if (sum.length === 0) throw new TypeError('Reduce of a done iterator with no initial value');
    return sum[0];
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
