import { expect, it } from 'vitest';
import { createRealm } from './testing/create-realm.ts';

const useGlobals = `JSON.stringify([
  [...new TextEncoder().encode('aé')], new TextDecoder().decode(new Uint8Array([65])), new URL('/a?b=%20c', 'http://d'),
  new URL('http://d/?b=%20c&e').searchParams.get('b'), new URLSearchParams('a=1&a=2').getAll('a'),
  structuredClone({ a: [1, new Date(0)], b: new Uint8Array(2) }), Buffer.concat([Buffer.from('abc')]).toString('hex'),
  atob(btoa('a')), typeof performance.now(), process.platform, crypto.randomUUID().length, typeof process.hrtime.bigint(),
])`;

const patchGlobals = `for (const name of ['TextEncoder', 'TextDecoder', 'URL', 'URLSearchParams', 'Buffer', 'crypto', 'performance', 'process']) {
  for (const object of [globalThis[name], globalThis[name].prototype ?? {}, Object.getPrototypeOf(globalThis[name])])
    for (const key of Reflect.ownKeys(object)) try { object[key] = () => 'patched'; } catch {}
  globalThis[name] = 'patched';
}
globalThis.structuredClone = globalThis.atob = globalThis.btoa = () => 'patched';
Object.prototype.get = Object.prototype.value = Array.prototype.toJSON = () => 'patched';`;

it("patching every global in one realm doesn't affect the next realm", () => {
  const untouched = createRealm()(useGlobals);
  createRealm()(patchGlobals);
  expect(createRealm()(useGlobals)).toBe(untouched);
  expect(Buffer.from('abc').toString('hex')).toBe('616263');
});
