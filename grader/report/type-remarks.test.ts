import { expect, it } from 'vitest';
import { likelyTypeError } from './type-remarks.ts';

const at = (line: number) => ({ file: 'a.ts', line, column: 1 });
const unknown = "TS2339: Property 'x' does not exist on type 'Pod'.";
const maybe = "TS18048: 'pod.spec' is possibly 'undefined'.";
const mayBeArgument =
  "TS2345: Argument of type 'string | undefined' is not assignable to parameter of type 'string'.";
const implicit = "TS7006: Parameter 'p' implicitly has an 'any' type.";
const wrongValue = { at: null, did: ['store.put("a") -> 1'], message: '' };
const thrown = { ...wrongValue, at: at(9), message: 'Cannot read properties of undefined.' };

it('harmless errors are no cause, and do not hide one of the same line', () => {
  const harmless = [maybe, mayBeArgument, implicit].map((message) => ({ at: at(9), message }));
  expect(likelyTypeError(wrongValue, harmless)).toBeUndefined();
  for (const test of [wrongValue, thrown])
    expect(likelyTypeError(test, [...harmless, { at: at(9), message: unknown }])?.message).toBe(
      unknown,
    );
});

it('the line of the throw comes first, then the function that was called', () => {
  const errors = [
    { at: at(1), message: unknown, within: 'get' },
    { at: at(5), message: unknown, within: 'put' },
    { at: at(9), message: unknown, within: 'find' },
  ];
  expect(likelyTypeError(thrown, errors)).toBe(errors[2]);
  expect(likelyTypeError(wrongValue, errors)).toBe(errors[1]);
});

it('a value that can be missing is the cause where it was missing', () => {
  const errors = [
    { at: at(1), message: unknown },
    { at: at(9), message: maybe },
  ];
  expect(likelyTypeError(thrown, errors)).toBe(errors[1]);
});
