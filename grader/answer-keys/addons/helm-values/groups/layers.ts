import type { JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { layValues } from '#exercise/addons/helm-values';
import { copyBack } from '#suite';

/** Rules 6 and 7, and rule 5. */
export function layLayers(): void {
  it('an upper value replaces a lower one, and other fields stay', () => {
    expect(layValues({ color: 'red', size: 1 }, { color: 'blue', new: 2 }), 'rule 7').toEqual({
      color: 'blue',
      size: 1,
      new: 2,
    });
  });

  it('tables are merged, however deep they are', () => {
    const lower = { a: { b: { c: 1, d: 2 }, e: 3 }, f: 4 };
    expect(layValues(lower, { a: { b: { c: 5 }, g: 6 } }), 'rule 6').toEqual({
      a: { b: { c: 5, d: 2 }, e: 3, g: 6 },
      f: 4,
    });
    const deep = (value: JsonObject): JsonObject => ({ a: { b: { c: { d: { e: value } } } } });
    expect(layValues(deep({ x: 1 }), deep({ y: 2 })), 'rule 6').toEqual(deep({ x: 1, y: 2 }));
    expect(layValues({ a: { b: 1 } }, { a: {} }), 'rule 6: an empty table').toEqual({
      a: { b: 1 },
    });
  });

  it('a list replaces the whole list', () => {
    expect(layValues({ a: [1, 2, 3] }, { a: [4] }), 'rule 7').toEqual({ a: [4] });
    expect(layValues({ a: [1] }, { a: [] }), 'rule 7: an empty list').toEqual({ a: [] });
    expect(layValues({ a: [{ b: 1 }] }, { a: [{ c: 2 }] }), 'rule 7: tables in it').toEqual({
      a: [{ c: 2 }],
    });
    const upper = { env: [{ name: 'B' }] };
    expect(layValues({ env: [{ name: 'A' }] }, upper), 'rule 7: tables with names').toEqual(upper);
  });

  it('a table and another value replace each other', () => {
    for (const other of ['text', 0, [1], null]) {
      expect(layValues({ a: { b: 1 } }, { a: other }), 'rule 7: over a table').toEqual({
        a: other,
      });
      expect(layValues({ a: other }, { a: { b: 1 } }), 'rule 7: below a table').toEqual({
        a: { b: 1 },
      });
    }
  });

  it('0, false and empty texts are values like any other', () => {
    const upper = { a: 0, b: false, c: '' };
    expect(layValues({ a: 1, b: true, c: 'x' }, upper), 'rule 7').toEqual(upper);
  });

  it('null stays in the result, for the layers below', () => {
    expect(layValues({ a: 1, b: { c: 2, d: 3 } }, { a: null, b: { c: null } }), 'rule 7').toEqual({
      a: null,
      b: { c: null, d: 3 },
    });
    expect(layValues({}, { a: null, b: { c: null } }), 'rule 7: nothing was there').toEqual({
      a: null,
      b: { c: null },
    });
  });

  it('both layers are unchanged afterwards', () => {
    const layers = [{ a: { b: 1 } }, { a: { b: 2, c: 3 }, d: 4 }] as const;
    const { args } = copyBack(layValues, ...layers);
    expect(args, 'rule 5').toEqual([{ a: { b: 1 } }, { a: { b: 2, c: 3 }, d: 4 }]);
  });

  it('a field can have any name', () => {
    const read = (text: string): JsonObject => JSON.parse(text);
    const result = layValues({ x: 1 }, read('{"__proto__":{"a":1},"constructor":{"b":2}}'));
    expect(new Map(Object.entries(result)), 'rule 5').toEqual(
      new Map<string, unknown>([
        ['x', 1],
        ['__proto__', { a: 1 }],
        ['constructor', { b: 2 }],
      ]),
    );
  });
}
