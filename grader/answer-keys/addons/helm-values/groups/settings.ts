import type { JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { applySettings, putValue, readValue } from '#exercise/addons/helm-values';
import { attachCalls, callAll, copyBack } from '#suite';

/** Rules 1 to 5. */
export function setValues(): void {
  it('a setting changes one value, and the others stay', () => {
    const values = { image: { name: 'web', tag: 1 }, color: 'red' };
    expect(applySettings(values, 'image.tag=2'), 'rules 2 and 3').toEqual({
      image: { name: 'web', tag: 2 },
      color: 'red',
    });
  });

  const reads = (rule: string, cases: readonly (readonly [string, unknown])[]) => {
    const values = callAll(cases.map(([text]) => ({ on: readValue, args: [text] })));
    for (const [i, [text, value]] of cases.entries()) {
      attachCalls(() => [`readValue(${JSON.stringify(text)})`]);
      expect(values[i], `${rule}: ${JSON.stringify(text)}`).toEqual(value);
    }
  };

  it('true, false and null are values, also in capital letters', () => {
    reads('rule 1', [
      ['true', true],
      ['false', false],
      ['null', null],
      ['TRUE', true],
      ['False', false],
      ['NULL', null],
    ]);
  });

  it('whole numbers are numbers', () => {
    reads('rule 2', [
      ['0', 0],
      ['80', 80],
      ['-5', -5],
      ['1234567890', 1_234_567_890],
      ['4294967296', 2 ** 32],
      ['-30000000000', -30_000_000_000],
    ]);
  });

  it('everything else stays a text', () => {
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
    ];
    reads(
      'rule 2',
      texts.map((text) => [text, text]),
    );
    for (const text of ['constructor', '__proto__', 'undefined'])
      expect(readValue(text), `rule 2: ${text}`).toBe(text);
  });

  it('a text stays as it is, also if YAML would read it as another value', () => {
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
    reads(
      'rule 2',
      texts.map((text) => [text, text]),
    );
  });

  it('an empty path means the value itself', () => {
    expect(putValue({ a: 1 }, [], 2), 'rule 3').toBe(2);
    expect(putValue({ a: 1 }, [], { b: 2 }), 'rule 3: a table').toEqual({ b: 2 });
  });

  it('a path makes the tables that are missing', () => {
    expect(putValue({ a: 1 }, ['b', 'c', 'd'], 2), 'rule 4').toEqual({ a: 1, b: { c: { d: 2 } } });
  });

  it('a number in a path is a place in a list', () => {
    const ports = [{ port: 80 }, { port: 443, name: 'tls' }];
    expect(putValue({ ports }, ['ports', 1, 'port'], 8443), 'rule 3').toEqual({
      ports: [{ port: 80 }, { port: 8443, name: 'tls' }],
    });
    expect(putValue({ ports: [1, 2, 3] }, ['ports', 0], 9), 'rule 3: the first place').toEqual({
      ports: [9, 2, 3],
    });
  });

  it('places before a new entry are null', () => {
    expect(putValue({}, ['a', 3], 'x'), 'rule 4').toEqual({ a: [null, null, null, 'x'] });
    expect(putValue({ a: ['w'] }, ['a', 2], 'x'), 'rule 4: an old entry').toEqual({
      a: ['w', null, 'x'],
    });
    expect(putValue({}, ['a', 1, 1], 'x'), 'rule 4: lists in lists').toEqual({
      a: [null, [null, 'x']],
    });
  });

  it('null, 0, false and empty texts are values like any other', () => {
    expect(putValue({ a: 1 }, ['a'], null), 'rule 3').toEqual({ a: null });
    expect(putValue([0, false, ''], [3], 0), 'rules 3 and 4').toEqual([0, false, '', 0]);
  });

  it('a table or a list takes the place of what does not fit', () => {
    for (const old of ['text', 5, null, ['x']])
      expect(putValue({ a: old }, ['a', 'b'], 1), 'rule 4: a table').toEqual({ a: { b: 1 } });
    for (const old of ['text', 5, null, { x: 1 }])
      expect(putValue({ a: old }, ['a', 0], 1), 'rule 4: a list').toEqual({ a: [1] });
  });

  it('the values that you were given are not changed', () => {
    const values = { a: { b: [1, { c: 2 }] } };
    const { args } = copyBack(putValue, values, ['a', 'b', 1, 'c'], 3);
    expect(args[0], 'rule 5').toEqual({ a: { b: [1, { c: 2 }] } });
  });

  it('a field can have any name', () => {
    const entries = (...path: string[]) => Object.entries(putValue({}, path, 1) as JsonObject);
    expect(entries('constructor', 'name'), 'rule 5').toEqual([['constructor', { name: 1 }]]);
    expect(entries('__proto__', 'a'), 'rule 5').toEqual([['__proto__', { a: 1 }]]);
    expect(entries('codes', '2'), 'rule 3: digits in a text are a name').toEqual([
      ['codes', { 2: 1 }],
    ]);
    expect(entries('', 'a'), 'rule 5: an empty name').toEqual([['', { a: 1 }]]);
  });

  it('lists, escaped signs and texts work together', () => {
    const text = 'a={x,1},b\\.c=1\\,2,d[0].e=true';
    expect(applySettings({}, text), 'rules 1 to 4').toEqual({
      a: ['x', 1],
      'b.c': '1,2',
      d: [{ e: true }],
    });
    expect(applySettings({ a: 1 }, 'a=2,b=null', true), '--set-string').toEqual({
      a: '2',
      b: 'null',
    });
  });
}
