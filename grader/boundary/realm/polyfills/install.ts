// Polyfills for language features of newer Node versions, so that a file gets the same verdict on
// every version. Features that can't be polyfilled are listed in `verdict/newer-node.ts`.
import {
  mapMethods,
  mapStatics,
  objectStatics,
  setMethods,
  weakMapMethods,
} from './collections.ts';
import { Iterator, iteratorMethods, iteratorPrototype, iteratorStatics } from './iterators.ts';
import { arrayStatics, errorStatics, promiseStatics, regExpStatics } from './statics.ts';

/** Installs the polyfills inside a new realm. Existing built-ins are left alone. */
export function installPolyfills(): void {
  addMissing(Symbol, {
    dispose: Symbol('Symbol.dispose'),
    asyncDispose: Symbol('Symbol.asyncDispose'),
  });
  addMissing(globalThis, { Iterator });
  addMissing(Reflect.get(globalThis, 'Iterator'), iteratorStatics);
  addMissing(iteratorPrototype, iteratorMethods());
  addMissing(Object, objectStatics);
  addMissing(Map, mapStatics);
  addMissing(Map.prototype, mapMethods);
  addMissing(WeakMap.prototype, weakMapMethods);
  addMissing(Set.prototype, setMethods);
  addMissing(Array, arrayStatics);
  addMissing(Error, errorStatics);
  addMissing(Promise, promiseStatics);
  addMissing(RegExp, regExpStatics);
}

function addMissing(target: object, members: object): void {
  for (const name of Reflect.ownKeys(members)) {
    if (Object.hasOwn(target, name)) continue;
    const value: unknown = Reflect.get(members, name);
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
  }
}
