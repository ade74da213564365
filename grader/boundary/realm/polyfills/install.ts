// What newer versions of Node add to the language, for older ones: a file gets the same verdict on each of them.
// What cannot be had this way is listed in `verdict/newer-node.ts`.
import {
  mapMethods,
  mapStatics,
  objectStatics,
  setMethods,
  weakMapMethods,
} from './collections.ts';
import { Iterator, iteratorMethods, iteratorPrototype, iteratorStatics } from './iterators.ts';
import { arrayStatics, errorStatics, promiseStatics, regExpStatics } from './statics.ts';

/** Runs inside a new realm. What the realm has already stays. */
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
