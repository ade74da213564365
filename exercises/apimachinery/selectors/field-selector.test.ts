import { expect, it } from 'vitest';
import { parseFieldSelector } from './field-selector.ts';

/** What upstream's tests of field selectors hold, with texts of ours. */
it.each<[string, string[]]>([
  ['', []],
  [',', []],
  ['status.phase=Running', ['status.phase is Running']],
  ['status.phase==Running', ['status.phase is Running']],
  ['status.phase!=Running', ['status.phase is not Running']],
  ['a=1,,b!=2,', ['a is 1', 'b is not 2']],
  ['spec.nodeName=', ['spec.nodeName is ']],
  [String.raw`a=1\,2,b=3`, ['a is 1,2', 'b is 3']],
  ['a=x\\=y\\\\', ['a is x=y\\']],
  [String.raw`a\,b=c`, [String.raw`a\,b is c`]],
  ['a = b', ['a  is  b']],
  ['=x', [' is x']],
])('reads the field selector "%s"', (text, requirements) => {
  const read = parseFieldSelector(text);
  expect(read.map((one) => `${one.field} is ${one.equals ? '' : 'not '}${one.value}`)).toEqual(
    requirements,
  );
});

it.each([
  ['status.phase', "invalid selector: 'status.phase'; can't understand 'status.phase'"],
  ['a=1,b>2', "invalid selector: 'a=1,b>2'; can't understand 'b>2'"],
  ['a in (b', "invalid selector: 'a in (b'; can't understand 'a in (b'"],
  ['a=b=c', 'invalid field selector: unescaped character in value: 61'],
  ['a===b', 'invalid field selector: unescaped character in value: 61'],
  [String.raw`a=b\c`, String.raw`invalid field selector: invalid escape sequence: \c`],
  ['a=b\\', 'invalid field selector: invalid escape sequence: \\'],
])('refuses the field selector "%s"', (text, message) => {
  expect(() => parseFieldSelector(text)).toThrow(expect.objectContaining({ code: 400, message }));
});
