/**
 * Binds the methods of a kit class to an instance, so that `keys.forEach(queue.add)` works. Methods that a subclass adds
 * or overrides are left alone, and lose `this` as usual.
 */
export function bindMethods(instance: object, { prototype }: { prototype: object }): void {
  for (const name of Object.getOwnPropertyNames(prototype)) {
    const { value } = Object.getOwnPropertyDescriptor(prototype, name)!;
    if (name === 'constructor' || !value || findOwner(instance, name) !== prototype) continue;
    Object.defineProperty(instance, name, {
      value: value.bind(instance),
      writable: true,
      configurable: true,
    });
  }
}

function findOwner(object: object, name: string): object {
  return Object.hasOwn(object, name) ? object : findOwner(Object.getPrototypeOf(object), name);
}
