import { expect, it } from 'vitest';
import { createRealm } from './testing/create-realm.ts';

/**
 * Uses the globals in many ways, and collects everything that a file could obtain from them: return
 * values and errors.
 */
const useAllGlobals = `(() => {
  const thrown = (work) => { try { return work(); } catch (error) { return error; } };
  const deepIn = (work) => { const go = () => { work(); go(); }; return thrown(go); };
  const works = [
    () => new URL('http://a/?b=1').searchParams, () => new URLSearchParams('a=1').entries(), () => new TextEncoder().encode('a'),
    () => new TextDecoder().decode(new Uint8Array(1)), () => Buffer.from('a'), () => Buffer.from('a').toJSON(), () => Buffer.from('a').fill(1),
    () => process.hrtime(), () => process.memoryUsage(), () => setTimeout(() => {}, 0), () => structuredClone([new Map(), new Error('a')]),
    () => crypto.getRandomValues(new Uint8Array(1)), () => new URL('a'), () => atob('a'), () => btoa('\u20ac'), () => new TextDecoder('a'),
    () => structuredClone(() => {}), () => Buffer.from('a').readInt8(9), () => Buffer.from('a', 'b'), () => Buffer.alloc(-1),
    () => crypto.getRandomValues(new Uint8Array(70_000)), () => new TextDecoder('utf-8', { fatal: true }).decode(new Uint8Array([255])),
    () => new URL(Symbol('a')), () => Buffer.from('a').fill({}), () => Buffer.from('a').equals({}), () => Buffer.from('a').write(null),
  ];
  const found = [];
  for (let i = 0; i < works.length; i += 1) found[i] = thrown(works[i]);
  for (let i = 0; i < 8; i += 1) found[works.length + i] = deepIn(works[i]);
  return found;
})()`;

/**
 * Wraps the methods and accessors of the built-in types, so that they record their arguments in
 * `heard`.
 */
const spyOnBuiltIns = `globalThis.heard = [];
const types = [Array, ArrayBuffer, Date, Error, Function, Map, Number, Object, Promise, RegExp, Set, String, Uint8Array, Object.getPrototypeOf(Uint8Array)];
const { getOwnPropertyDescriptor, defineProperty, apply, ownKeys } = Reflect;
let busy = false;
const listenTo = (work) => typeof work !== 'function' ? work : function (...args) {
  if (!busy) { busy = true; heard[heard.length] = [this, ...args]; busy = false; }
  return apply(work, this, args);
};
for (const object of types.flatMap((type) => [type, type.prototype]).concat(JSON, Reflect))
  for (const key of ownKeys(object)) {
    const own = getOwnPropertyDescriptor(object, key);
    if (key === 'constructor' || !own.configurable) continue;
    for (const part of ['value', 'get', 'set']) if (part in own) own[part] = listenTo(own[part]);
    defineProperty(object, key, own);
  }`;

/**
 * Returns every object reachable from `start` through own properties, accessors and prototypes,
 * with the path to it.
 */
function findReachable(start: object): Map<object, string> {
  const reached = new Map([[start, 'globals']]);
  const add = (value: unknown, path: string) => {
    if (value === null || (typeof value !== 'object' && typeof value !== 'function')) return;
    if (!reached.has(value)) reached.set(value, path);
  };
  for (const [object, path] of reached) {
    add(Reflect.getPrototypeOf(object), `${path}.__proto__`);
    for (const key of Reflect.ownKeys(object)) {
      const { value, get, set } = Reflect.getOwnPropertyDescriptor(object, key)!;
      const next = `${path}.${String(key)}`;
      add(value, next);
      add(get, `get ${next}`);
      add(set, `set ${next}`);
    }
  }
  return reached;
}

/** Returns the paths from a realm's globals to any object of the host realm. */
function findEscapePaths(globals: object): string[] {
  const hostObjects = findReachable(globalThis);
  return [...findReachable(globals)]
    .filter(([object]) => hostObjects.has(object))
    .map(([, path]) => path);
}

it('no object that a file can reach belongs to the host realm', () => {
  const realm = createRealm();
  realm(`globalThis.found = ${useAllGlobals}`);
  // Touch every global, because lazy ones are created in the realm that first uses them.
  realm('for (const name of Object.getOwnPropertyNames(globalThis)) globalThis[name];');
  realm('Date.prototype.toTemporalInstant');
  const globals = realm('globalThis') as object;
  expect(findEscapePaths(globals)).toEqual([]);
  expect([...findReachable(globals).values()]).toContain('get globals.URL.prototype.href');
});

it('a file that spies on the built-ins sees no object of the host realm', () => {
  const realm = createRealm();
  // Node creates these in the realm that first accesses them.
  realm('globalThis.Temporal; Date.prototype.toTemporalInstant');
  realm(spyOnBuiltIns);
  realm(`globalThis.found = ${useAllGlobals}; busy = true`);
  expect(realm('heard.length')).toBeGreaterThan(100);
  expect(findEscapePaths(realm('heard') as object)).toEqual([]);
});

it("unqualified names and `this` don't lead to the host realm", () => {
  const realm = createRealm();
  for (const name of ['constructor', 'toString', 'hasOwnProperty', '__proto__', 'valueOf'])
    expect(realm(`typeof ${name} === 'undefined' ? {} : ${name}`), name).not.toBeInstanceOf(Object);
  expect(realm('(function () { return this === globalThis; })()')).toBe(true);
});
