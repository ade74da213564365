import { describe, expect, it } from 'vitest';
import { Opaque } from '../boundary/decode.ts';
import { printBriefly } from './print-briefly.ts';
import { printValue } from './print-value.ts';

describe('printValue', () => {
  it.each<[unknown, string]>([
    ['a "b"', '"a \\"b\\""'],
    [-0, '-0'],
    [3n, '3n'],
    [null, 'null'],
    [undefined, 'undefined'],
    [{}, '{}'],
    [[], '[]'],
    [{ a: 1, 'b-c': [true] }, '{ a: 1, "b-c": [true] }'],
    [new Map([['a', { b: 1 }]]), 'Map { "a" => { b: 1 } }'],
    [new Set([1, 2]), 'Set { 1, 2 }'],
    [new Date(0), 'Date 1970-01-01T00:00:00.000Z'],
    [new Date(Number.NaN), 'Date Invalid'],
    [new Uint8Array([1, 255]), 'bytes 01ff'],
    [new TypeError('no'), 'TypeError: no'],
    [/a+/g, '/a+/g'],
    [function named() {}, 'function named'],
    [new Opaque('a symbol'), 'a symbol'],
    [expect.any(Number), 'any number'],
  ])('prints %s', (value, printed) => {
    expect(printValue(value)).toBe(printed);
  });

  it('explains what is wrong with a promise', () => {
    expect(printValue(new Opaque('a Promise'))).toContain("don't use async or await");
  });

  it('prints a fake matcher as plain data', () => {
    const fake = { asymmetricMatch: new Opaque('a function'), $$typeof: 1 };
    expect(printValue(fake)).toBe('{ asymmetricMatch: a function, $$typeof: 1 }');
  });

  it('wraps lines that exceed the width', () => {
    expect(printValue({ key: 'a'.repeat(10), list: [1, 2] }, { width: 20 })).toBe(
      '{\n  key: "aaaaaaaaaa",\n  list: [1, 2],\n}',
    );
  });
});

describe('a large value', () => {
  it('is truncated without being read further than needed', () => {
    let readCount = 0;
    const many = {
      *[Symbol.iterator]() {
        for (;;) yield readCount++;
      },
    };
    const endless = Object.setPrototypeOf(new Set(), { __proto__: Set.prototype, ...many });
    expect(printValue(endless, { limit: 100 })).toMatch(/^Set \{ 0, 1, 2.*\.\.\./);
    expect(readCount).toBeLessThan(60);
  });

  it('reports the length of a truncated string', () => {
    const printed = printValue(['x'.repeat(1_000_000), 2], { limit: 100 });
    expect(printed).toContain('xxx"... (1000000 characters)');
    expect(printed.length).toBeLessThan(150);
  });

  it('ends in an ellipsis if it is deeply nested', () => {
    let deep: unknown = 1;
    for (let i = 0; i < 50; i++) deep = { deep };
    expect(printValue(deep)).toContain('deep: ... }');
  });

  it('fits on one short line with printBriefly', () => {
    const printed = printBriefly(Array.from({ length: 1000 }, (_, i) => ({ i })));
    expect(printed.length).toBeLessThanOrEqual(120);
    expect(printed).toBe('[{ i: 0 }, ... 999 more ...]');
  });
});
