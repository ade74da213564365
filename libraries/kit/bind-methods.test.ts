import { expect, it } from 'vitest';
import * as kit from './index.ts';

it('every kit class other than an error binds its methods', () => {
  const classes = Object.values<unknown>(kit).filter(
    (item): item is () => void => typeof item === 'function' && String(item).startsWith('class'),
  );
  const unbound = classes.filter(
    (type) => !(type.prototype instanceof Error) && !String(type).includes('bindMethods'),
  );
  expect(classes).toContain(kit.DelayingQueue);
  expect(unbound).toEqual([]);
});

it("a subclass's inherited methods work when detached, while its own lose `this`", () => {
  class Expectations extends kit.ControllerExpectations {
    forgotten = 0;
    override forget(key: string): void {
      this.forgotten += 1;
      super.forget(key);
    }
  }
  const expectations = new Expectations(kit.manualClock());
  const { expectCreations, satisfied, forget } = expectations;
  expectCreations('web', 1);
  expect(satisfied('web')).toBe(false);
  expect(() => forget('web')).toThrow(TypeError);
  expectations.forget('web');
  expect([satisfied('web'), expectations.forgotten]).toEqual([true, 1]);
});
