// Runs each operation on each kind of value, with and without a boundary, and compares the results.
import { describe, expect, it } from 'vitest';
import { passByValue } from './by-value/pass-by-value.ts';
import type { DeclaredExports, DeclaredType } from './declared/declared-type.ts';
import { narrowExports } from './declared/narrow-exports.ts';
import { rewordTypeError } from './errors.ts';
import { structuredClone } from './realm/inside/structured-clone.ts';
import { createConnectedSides } from './testing/connected-sides.ts';

type Fields = Record<PropertyKey, unknown>;
type Operation = (value: Fields) => unknown;
type Call = (run: Operation, value: object, type: DeclaredType) => unknown;

const method: DeclaredType = { kind: 'function', parameters: [], result: null };
const provided = (members: DeclaredExports): DeclaredType => ({
  kind: 'live',
  members,
  isProvided: true,
});
const listOf = (item: DeclaredType): DeclaredType => ({ kind: 'live', members: {}, item });
const plugin = provided({ name: null, run: method });
const createPlugin = (name = 'a') => ({ name, run: () => ({ name }) });
const createPlugins = () => ['a', 'b'].map(createPlugin);
const createPod = () => ({ metadata: { name: 'web' }, spec: { containers: [{ name: 'a' }] } });

const values: Record<string, [create: () => object, type: DeclaredType]> = {
  'a Pod': [createPod, null],
  'a list of Pods': [() => [createPod(), createPod()], null],
  'a Map': [() => new Map([['web', createPod()]]), null],
  'a Set': [() => new Set([createPod()]), null],
  'a Date': [() => new Date(5), null],
  'a callback': [() => () => createPod(), method],
  'a list of callbacks': [() => [() => 1, () => 2], listOf(method)],
  'an event handler': [() => ({ onAdd: () => 1 }), { kind: 'live', members: { onAdd: null } }],
  'a plugin': [createPlugin, plugin],
  'a list of plugins': [createPlugins, listOf(plugin)],
  'a record of plugins': [() => ({ a: createPlugin() }), { kind: 'record', item: plugin }],
  dependencies: [
    () => ({ byName: { a: createPlugin() }, all: createPlugins(), pod: createPod() }),
    provided({ byName: { kind: 'record', item: plugin }, all: listOf(plugin), pod: null }),
  ],
};

const isObject = (value: unknown): value is Fields => Object(value) === value;
const firstKey = (value: object) => Object.keys(value)[0] ?? 'first';

/** The usual recipe, which doesn't expect cycles. */
function deepFreeze(value: Fields): Fields {
  for (const key of Reflect.ownKeys(value)) {
    if (isObject(value[key])) deepFreeze(value[key]);
  }
  return Object.freeze(value);
}

const locks: Record<string, Operation> = {
  nothing: () => {},
  freeze: Object.freeze,
  seal: Object.seal,
  preventExtensions: Object.preventExtensions,
  'a deep freeze': deepFreeze,
  'freezing the children': (value) => Object.values(value).map(Object.freeze),
  'a hidden property': (value) =>
    Object.defineProperty(value, Symbol.for('id'), { value: () => 7 }),
  'a getter': (value) => Object.defineProperty(value, 'id', { get: () => 7, enumerable: true }),
  'a constant field': (value) =>
    Object.defineProperty(value, firstKey(value), {
      value: value[firstKey(value)],
      writable: false,
      configurable: false,
    }),
};

const operations: Record<string, Operation> = {
  read: (value) => value,
  'freeze again': (value) => Object.isFrozen(Object.freeze(value)),
  isSealed: (value) => [value, ...Object.values(value)].map(Object.isSealed),
  spread: (value) => ({ ...value }),
  descriptors: (value) => Object.defineProperties({}, Object.getOwnPropertyDescriptors(value)),
  inherit: (value) => Object.create(value)[firstKey(value)],
  in: (value) => [firstKey(value), 'id', 'missing'].map((key) => key in value),
  JSON: (value) => JSON.stringify(value),
  structuredClone,
  instanceof: (value) => [Array, Map, Set, Date, Function].map((type) => value instanceof type),
  concat: (value) => [Array.isArray(value), ([] as unknown[]).concat(value)],
  'WeakSet keys': (value) => {
    const seen = new WeakSet(Object.values(value).filter(isObject));
    return Object.values(value).map((item) => seen.has(item as Fields));
  },
  assign: (value) => {
    const own = createPlugin('own');
    value[firstKey(value)] = own;
    return value[firstKey(value)] === own;
  },
  add: (value) => Object.assign(value, { added: 1 }),
  delete: (value) => delete value[firstKey(value)],
  reverse: (value) => Array.isArray(value) && value.reverse(),
  splice: (value) => Array.isArray(value) && value.splice(0, 1),
  push: (value) => Array.isArray(value) && value.push(value[0]),
};

/** Reads everything in a value, and calls its functions. */
function observe(value: unknown): unknown {
  if (typeof value === 'function') return observe([value(), value.call(null), value.bind(null)()]);
  if (!isObject(value) || value instanceof Date) return String(value);
  if (Symbol.iterator in value) return Array.from(value as Fields & Iterable<unknown>, observe);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, observe(item)]));
}

const takes = (type: DeclaredType): DeclaredExports => ({
  run: { kind: 'function', parameters: [type], result: null },
});
const callNarrowed: Call = (run, value, type) =>
  narrowExports({ run }, takes(type)).run(value as Fields);

const boundaries: Record<string, Call> = {
  'under plain vitest': callNarrowed,
  'in the grader': (run, value, type) =>
    callNarrowed(run, createConnectedSides().toSandbox(value) as object, type),
  'in a cluster': (run, value, type) => passByValue({ run }, takes(type)).run(value as Fields),
};

function attempt(work: () => unknown): { value?: unknown; error?: string } {
  try {
    return { value: work() };
  } catch (error) {
    return { error: rewordTypeError(String(error)) };
  }
}

describe.each(Object.entries(boundaries))('%s', (_, call) => {
  it.each(Object.entries(values))('%s behaves like the original', (_, [create, type]) => {
    for (const [lockName, lock] of Object.entries(locks)) {
      for (const [name, operate] of Object.entries(operations)) {
        const run: Operation = (value) => {
          lock(value);
          return observe([operate(value), value]);
        };
        const expected = attempt(() => run(create() as Fields));
        const actual = attempt(() => call(run, create(), type));
        const title = `${name} after ${lockName}`;
        if (expected.error) expect.soft(actual.error ?? '', title).not.toMatch(/proxy/i);
        else expect.soft(actual, title).toEqual(expected);
      }
    }
  });

  it("a frozen object's getters stay current", () => {
    class Counter {
      #count = 0;
      get count(): number {
        return this.#count;
      }
      add(): void {
        this.#count += 1;
      }
    }
    const run: Operation = (counter) => {
      (deepFreeze(counter).add as () => void)();
      return counter.count;
    };
    expect(call(run, new Counter(), provided({ count: null, add: null }))).toBe(1);
  });
});

describe.each([narrowExports, passByValue])("a file's own object behind %o", (wrap) => {
  it.each(Object.entries(locks))('still works after %s', (_, lock) => {
    const own = { run: () => 1, hidden: 2 };
    const result: DeclaredType = { kind: 'live', members: { run: method } };
    const file = wrap({ open: () => own }, { open: { kind: 'function', parameters: [], result } });
    const opened = file.open();
    lock(own);
    expect({ ...opened }.run()).toBe(1);
  });
});
