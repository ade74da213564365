import { expect, it } from 'vitest';
import { parseFieldSelector } from './field-selector.ts';

/** The cases from upstream's field selector tests, with our own strings. */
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
])('parses the field selector "%s"', (text, requirements) => {
  const parsed = parseFieldSelector(text);
  expect(parsed.map((one) => `${one.field} is ${one.equals ? '' : 'not '}${one.value}`)).toEqual(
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
])('rejects the field selector "%s"', (text, message) => {
  expect(() => parseFieldSelector(text)).toThrow(expect.objectContaining({ code: 400, message }));
});
