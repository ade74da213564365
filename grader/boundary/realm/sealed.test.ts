import { expect, it } from 'vitest';
import { newRealm } from './testing/new-realm.ts';

/** Uses the globals in many ways. Gives what a file gets hold of by that: what they make, give and throw. */
const useAll = `(() => {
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

/** Has all methods and accessors of the language note what they are called with. */
const listen = `globalThis.heard = [];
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

/** All that can be reached from `start` by own properties, accessors and prototypes, with the way there. */
function reach(start: object): Map<object, string> {
  const reached = new Map([[start, 'globals']]);
  const add = (value: unknown, way: string) => {
    if (value === null || (typeof value !== 'object' && typeof value !== 'function')) return;
    if (!reached.has(value)) reached.set(value, way);
  };
  for (const [object, way] of reached) {
    add(Reflect.getPrototypeOf(object), `${way}.__proto__`);
    for (const key of Reflect.ownKeys(object)) {
      const { value, get, set } = Reflect.getOwnPropertyDescriptor(object, key)!;
      const next = `${way}.${String(key)}`;
      add(value, next);
      add(get, `get ${next}`);
      add(set, `set ${next}`);
    }
  }
  return reached;
}

/** The ways from a realm's globals to what belongs to this one. */
function waysOut(globals: object): string[] {
  const outside = reach(globalThis);
  return [...reach(globals)].filter(([object]) => outside.has(object)).map(([, way]) => way);
}

it('nothing that a file can reach belongs to the outer realm', () => {
  const realm = newRealm();
  realm(`globalThis.found = ${useAll}`);
  // The first use makes what is made late, and makes it in the realm that uses it.
  realm('for (const name of Object.getOwnPropertyNames(globalThis)) globalThis[name];');
  realm('Date.prototype.toTemporalInstant');
  const globals = realm('globalThis') as object;
  expect(waysOut(globals)).toEqual([]);
  expect([...reach(globals).values()]).toContain('get globals.URL.prototype.href');
});

it('a file that listens to the language hears nothing of the outer realm', () => {
  const realm = newRealm();
  // Node 26 makes these in the realm that first looks at them.
  realm('globalThis.Temporal; Date.prototype.toTemporalInstant');
  realm(listen);
  realm(`globalThis.found = ${useAll}; busy = true`);
  expect(realm('heard.length')).toBeGreaterThan(100);
  expect(waysOut(realm('heard') as object)).toEqual([]);
});

it('bare names and `this` do not lead to the outer realm', () => {
  const realm = newRealm();
  for (const name of ['constructor', 'toString', 'hasOwnProperty', '__proto__', 'valueOf'])
    expect(realm(`typeof ${name} === 'undefined' ? {} : ${name}`), name).not.toBeInstanceOf(Object);
  expect(realm('(function () { return this === globalThis; })()')).toBe(true);
});
