import { describe, expect, it } from 'vitest';
import { Opaque } from './decode.ts';
import { createConnectedSides } from './testing/connected-sides.ts';
import { escapedTagMarker, Tag, tagged, type Wire, WireError } from './wire.ts';

class Counter {
  count = 0;
  add(by: number) {
    this.count += by;
    return this.count;
  }
  get double() {
    return this.count * 2;
  }
}

describe('functions and objects with methods', () => {
  it('a function is callable from the other side and keeps its identity when sent back', () => {
    const { toSandbox, toTrusted } = createConnectedSides();
    const add = (a: number, b: number) => a + b;
    const proxy = toSandbox(add) as typeof add;
    expect(proxy(2, 3)).toBe(5);
    expect(toTrusted(proxy)).toBe(add);
    expect(toSandbox(add)).toBe(proxy);
  });

  it('a class instance arrives with its data, methods and getters', () => {
    const { toTrusted } = createConnectedSides();
    const counter = new Counter();
    const received = toTrusted(counter) as Counter;
    expect(received.add(4)).toBe(4);
    expect(counter.count).toBe(4);
    expect(received.double).toBe(8);
    expect(received.count, 'data is a copy').toBe(0);
    expect(Object.keys(received), 'methods do not count as data').toEqual(['count']);
  });

  it('a proxy can be passed on to another sandbox and still calls the original', () => {
    const counter = new Counter();
    const proxy = createConnectedSides().toTrusted(counter);
    const forwarded = createConnectedSides().toSandbox(proxy) as Counter;
    expect(forwarded.add(4)).toBe(4);
    expect(forwarded.double).toBe(8);
    expect(counter.count).toBe(4);
  });

  it('an instance of an exported class is passed by reference', () => {
    const { toTrusted } = createConnectedSides((target) => target instanceof Counter);
    const received = toTrusted(new Counter()) as { standsFor: { methods: string[] } };
    expect(received.standsFor).toMatchObject({ name: 'Counter', methods: ['add'] });
  });

  it('an exported class may extend Array, Map or Error', () => {
    class Queue extends Array {}
    class Store extends Map {}
    class Problem extends Error {}
    const exported = [Queue, Store, Problem];
    const { toTrusted } = createConnectedSides((target) =>
      exported.some((type) => target instanceof type),
    );
    expect(toTrusted(new Queue())).toMatchObject({ standsFor: { name: 'Queue' } });
    expect(toTrusted(new Store())).toMatchObject({ standsFor: { name: 'Store' } });
    expect(toTrusted(new Problem('no'))).toBeInstanceOf(Error);
  });

  it('a subclass override decides whether a name is a method or a getter', () => {
    class Base {
      get size() {
        return 1;
      }
    }
    class Derived extends Base {
      // @ts-expect-error a method in place of a getter
      override size() {
        return 2;
      }
    }
    const received = createConnectedSides().toTrusted(new Derived()) as { size(): number };
    expect(received.size()).toBe(2);
  });
});

describe('what learner code can access on the trusted side', () => {
  const registerValue = (value: unknown) => {
    const { trusted } = createConnectedSides();
    const wire = trusted.encode(value) as Wire[];
    return { trusted, id: wire[2] as number };
  };

  it("can call a function, but can't use its properties", () => {
    const { trusted, id } = registerValue(() => 1);
    expect(trusted.resolveCall(id, null)([])).toBe(1);
    for (const name of ['constructor', 'call', 'apply', 'bind', 'toString', '__proto__']) {
      expect(() => trusted.resolveCall(id, name), name).toThrow(WireError);
      expect(() => trusted.resolveGetter(id, name), name).toThrow(WireError);
    }
  });

  it("can use only an object's advertised methods and getters", () => {
    const { trusted, id } = registerValue(new Counter());
    expect(trusted.resolveCall(id, 'add')([1])).toBe(1);
    expect(trusted.resolveGetter(id, 'double')()).toBe(2);
    for (const name of ['constructor', 'hasOwnProperty', '__defineGetter__', 'double'])
      expect(() => trusted.resolveCall(id, name), name).toThrow(WireError);
    for (const name of ['constructor', '__proto__', 'count', 'add'])
      expect(() => trusted.resolveGetter(id, name), name).toThrow(WireError);
    expect(() => trusted.resolveCall(id, null)).toThrow(WireError);
  });

  it("can't call an id that was never registered", () => {
    expect(() => registerValue({}).trusted.resolveCall(1, null)).toThrow(WireError);
  });
});

describe('functions under names that the trusted side calls implicitly', () => {
  const names = ['asymmetricMatch', 'then', 'toJSON', 'constructor', '$$typeof', 'inspect'];

  it.each(names)("%s arrives as a placeholder that can't be called", (name) => {
    const received = createConnectedSides().toTrusted({ [name]: () => true, other: () => 1 });
    expect(received).toMatchObject({ [name]: new Opaque('a function') });
    expect((received as { other: () => number }).other()).toBe(1);
  });

  it.each(names)("%s isn't accepted as a method or getter", (name) => {
    const wire = tagged(Tag.object, 1, { a: 1 }, [name, 'fine'], [name]);
    const received = createConnectedSides().trusted.decode(wire, escapedTagMarker) as object;
    expect(Object.getOwnPropertyNames(received)).toEqual(['a', 'fine']);
  });

  it('an object that looks like a matcher is compared as data', () => {
    const fake = createConnectedSides().toTrusted({
      $$typeof: Symbol.for('jest.asymmetricMatcher'),
      asymmetricMatch: () => true,
    });
    expect(fake).not.toEqual({ rev: 2 });
    expect({ rev: 2 }).not.toEqual(fake);
  });
});
