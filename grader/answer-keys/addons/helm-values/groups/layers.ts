import type { JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { layValues } from '#exercise/addons/helm-values';
import { copyBack } from '#suite';

/** Tests merging one layer of values over another (rules 5 to 7). */
export function testLayers(): void {
  it('replaces a lower value with the upper one, and keeps other fields', () => {
    expect(layValues({ color: 'red', size: 1 }, { color: 'blue', new: 2 }), 'Rule 7').toEqual({
      color: 'blue',
      size: 1,
      new: 2,
    });
  });

  it('merges tables at any depth', () => {
    const lower = { a: { b: { c: 1, d: 2 }, e: 3 }, f: 4 };
    expect(layValues(lower, { a: { b: { c: 5 }, g: 6 } }), 'Rule 6').toEqual({
      a: { b: { c: 5, d: 2 }, e: 3, g: 6 },
      f: 4,
    });
    const deep = (value: JsonObject): JsonObject => ({ a: { b: { c: { d: { e: value } } } } });
    expect(layValues(deep({ x: 1 }), deep({ y: 2 })), 'Rule 6').toEqual(deep({ x: 1, y: 2 }));
    expect(
      layValues({ a: { b: 1 } }, { a: {} }),
      'Rule 6: Both layers have a table in a, and the upper one is empty',
    ).toEqual({
      a: { b: 1 },
    });
  });

  it('replaces an array entirely', () => {
    expect(layValues({ a: [1, 2, 3] }, { a: [4] }), "Rule 7: An array isn't a table").toEqual({
      a: [4],
    });
    expect(layValues({ a: [1] }, { a: [] }), "Rule 7: An array isn't a table").toEqual({ a: [] });
    expect(
      layValues({ a: [{ b: 1 }] }, { a: [{ c: 2 }] }),
      "Rule 7: An array isn't a table",
    ).toEqual({
      a: [{ c: 2 }],
    });
    const upper = { env: [{ name: 'B' }] };
    expect(layValues({ env: [{ name: 'A' }] }, upper), "Rule 7: An array isn't a table").toEqual(
      upper,
    );
  });

  it('treats 0, false and empty strings like any other value', () => {
    const upper = { a: 0, b: false, c: '' };
    expect(layValues({ a: 1, b: true, c: 'x' }, upper), 'Rule 7').toEqual(upper);
  });

  it('replaces a table with a non-table, and vice versa', () => {
    for (const other of ['text', 0, [1], null]) {
      expect(
        layValues({ a: { b: 1 } }, { a: other }),
        'Rule 7: Only the lower layer has a table in a',
      ).toEqual({
        a: other,
      });
      expect(
        layValues({ a: other }, { a: { b: 1 } }),
        'Rule 7: Only the upper layer has a table in a',
      ).toEqual({
        a: { b: 1 },
      });
    }
  });

  it('keeps null in the result, for the layers below', () => {
    expect(
      layValues({ a: 1, b: { c: 2, d: 3 } }, { a: null, b: { c: null } }),
      'Rules 7 and 6: The upper value wins, both in a and inside the merged table b',
    ).toEqual({
      a: null,
      b: { c: null, d: 3 },
    });
    expect(layValues({}, { a: null, b: { c: null } }), 'Rule 7: The lower layer is empty').toEqual({
      a: null,
      b: { c: null },
    });
  });

  it("doesn't modify either layer", () => {
    const layers = [{ a: { b: 1 } }, { a: { b: 2, c: 3 }, d: 4 }] as const;
    const { args } = copyBack(layValues, ...layers);
    expect(args, 'Rule 5. Compared: the arguments after the call').toEqual([
      { a: { b: 1 } },
      { a: { b: 2, c: 3 }, d: 4 },
    ]);
  });

  it('allows any field name', () => {
    const parse = (text: string): JsonObject => JSON.parse(text);
    const result = layValues({ x: 1 }, parse('{"__proto__":{"a":1},"constructor":{"b":2}}'));
    expect(
      new Map(Object.entries(result)),
      'Rule 5. Compared: the fields of the result, as a Map',
    ).toEqual(
      new Map<string, unknown>([
        ['x', 1],
        ['__proto__', { a: 1 }],
        ['constructor', { b: 2 }],
      ]),
    );
  });
}
