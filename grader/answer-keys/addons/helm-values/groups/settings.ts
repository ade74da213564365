import { isObject, type JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { applySettings, putValue, readValue } from '#exercise/addons/helm-values';
import { attachCalls, callAll, copyBack } from '#suite';

/**
 * Tests Helm's `--set` arguments (rules 1 to 5 in the exercise's brief.md). `readValue` parses one
 * value, `putValue` stores it at a path, and `applySettings` does both for a whole argument.
 * "Table" is Helm's word for an object.
 */
export function testSettings(): void {
  it('changes one value and keeps the others', () => {
    const values = { image: { name: 'web', tag: 1 }, color: 'red' };
    const result = applySettings(values, 'image.tag=2');
    const isText = isObject(result?.image) && result.image.tag === '2';
    const note =
      'The provided applySettings calls readValue("2"), then putValue with the path ["image", "tag"]';
    expect(result, `${isText ? 'Rule 2' : 'Rules 3 and 2'}: ${note}`).toEqual({
      image: { name: 'web', tag: 2 },
      color: 'red',
    });
  });

  const expectParsed = (rule: string, cases: readonly (readonly [string, unknown])[]) => {
    const values = callAll(cases.map(([text]) => ({ on: readValue, args: [text] })));
    for (const [i, [text, value]] of cases.entries()) {
      attachCalls(() => [`readValue(${JSON.stringify(text)})`]);
      expect(values[i], `${rule}. Compared: the result of readValue`).toEqual(value);
    }
  };

  it('parses true, false and null, regardless of case', () => {
    expectParsed('Rule 1', [
      ['true', true],
      ['false', false],
      ['null', null],
      ['TRUE', true],
      ['False', false],
      ['NULL', null],
    ]);
  });

  it('parses integers as numbers', () => {
    expectParsed('Rule 2', [
      ['0', 0],
      ['80', 80],
      ['-5', -5],
      ['1234567890', 1_234_567_890],
      ['4294967296', 2 ** 32],
      ['-30000000000', -30_000_000_000],
    ]);
  });

  it('keeps everything else as a string', () => {
    const texts = [
      '007',
      '00',
      '1.5',
      '',
      ' 8',
      '8 ',
      '1e3',
      '0x10',
      '8a',
      'a8',
      'trueish',
      '-',
      ' true',
      'constructor',
      '__proto__',
      'undefined',
    ];
    expectParsed(
      'Rule 2',
      texts.map((text) => [text, text]),
    );
  });

  it('keeps a string even if YAML would parse it as something else', () => {
    const texts = [
      'My-Password',
      'yes',
      'no',
      'on',
      'off',
      '~',
      '+49301234',
      '-007',
      'a\n1',
      '1\n2',
    ];
    expectParsed(
      'Rule 2: This text must come back exactly as it was written',
      texts.map((text) => [text, text]),
    );
  });

  it('returns the value itself for an empty path', () => {
    expect(putValue({ a: 1 }, [], 2), 'Rule 3').toBe(2);
    expect(putValue({ a: 1 }, [], { b: 2 }), 'Rule 3').toEqual({ b: 2 });
  });

  it('creates missing tables along the path', () => {
    expect(putValue({ a: 1 }, ['b', 'c', 'd'], 2), 'Rule 4').toEqual({ a: 1, b: { c: { d: 2 } } });
  });

  it('treats a number in a path as an array index', () => {
    const ports = [{ port: 80 }, { port: 443, name: 'tls' }];
    expect(
      putValue({ ports }, ['ports', 1, 'port'], 8443),
      'Rule 3: Only the port of the entry at index 1 changes, so the array still has two entries',
    ).toEqual({
      ports: [{ port: 80 }, { port: 8443, name: 'tls' }],
    });
    expect(putValue({ ports: [1, 2, 3] }, ['ports', 0], 9), 'Rule 3').toEqual({
      ports: [9, 2, 3],
    });
  });

  it('fills the gap before a new entry with null', () => {
    expect(putValue({}, ['a', 3], 'x'), 'Rule 4').toEqual({ a: [null, null, null, 'x'] });
    expect(putValue({ a: ['w'] }, ['a', 2], 'x'), 'Rule 4').toEqual({
      a: ['w', null, 'x'],
    });
    expect(putValue({}, ['a', 1, 1], 'x'), 'Rule 4').toEqual({
      a: [null, [null, 'x']],
    });
  });

  it('treats null, 0, false and empty strings like any other value', () => {
    expect(putValue({ a: 1 }, ['a'], null), 'Rule 3').toEqual({ a: null });
    expect(
      putValue([0, false, ''], [3], 0),
      'Rule 4: The array has three entries, so there is no gap before index 3',
    ).toEqual([0, false, '', 0]);
  });

  it('replaces a value when the path needs a table or an array there', () => {
    for (const old of ['text', 5, null, ['x']])
      expect(putValue({ a: old }, ['a', 'b'], 1), 'Rule 4: The path needs a table in a').toEqual({
        a: { b: 1 },
      });
    for (const old of ['text', 5, null, { x: 1 }])
      expect(putValue({ a: old }, ['a', 0], 1), 'Rule 4: The path needs an array in a').toEqual({
        a: [1],
      });
  });

  it("doesn't modify the input values", () => {
    const values = { a: { b: [1, { c: 2 }] } };
    const { args } = copyBack(putValue, values, ['a', 'b', 1, 'c'], 3);
    expect(args[0], 'Rule 5. Compared: the first argument after the call').toEqual({
      a: { b: [1, { c: 2 }] },
    });
  });

  it('allows any field name', () => {
    const compared = 'Compared: Object.entries of the result';
    const entries = (...path: string[]) => Object.entries(putValue({}, path, 1) as JsonObject);
    expect(entries('constructor', 'name'), `Rule 5. ${compared}`).toEqual([
      ['constructor', { name: 1 }],
    ]);
    expect(entries('__proto__', 'a'), `Rule 5. ${compared}`).toEqual([['__proto__', { a: 1 }]]);
    expect(
      entries('codes', '2'),
      `Rule 3: A string of digits is a field name. ${compared}`,
    ).toEqual([['codes', { 2: 1 }]]);
    expect(entries('', 'a'), `Rule 5. ${compared}`).toEqual([['', { a: 1 }]]);
  });

  it('handles arrays, escaped characters and strings together', () => {
    const text = 'a={x,1},b\\.c=1\\,2,d[0].e=true';
    expect(
      applySettings({}, text),
      'Rules 3 and 4: The provided applySettings puts values at ["a"], ["b.c"] and ["d", 0, "e"]',
    ).toEqual({
      a: ['x', 1],
      'b.c': '1,2',
      d: [{ e: true }],
    });
    expect(
      applySettings({ a: 1 }, 'a=2,b=null', true),
      'Rule 3: With asText, applySettings passes the strings straight to putValue',
    ).toEqual({
      a: '2',
      b: 'null',
    });
  });
}
