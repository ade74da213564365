import { expect, it } from 'vitest';
import { wrapValue } from './rows.ts';
import { wrapValueLines } from './wrap-value.ts';

it('wraps a call before its result, and a value between its outer fields', () => {
  const call = 'f({ meta: { name: "a", uid: "u" }, spec: { replicas: 1 } }) -> { done: true }';
  expect(wrapValueLines(call, 80)).toEqual([call]);
  expect(wrapValueLines(call, 40)).toEqual([
    'f({ meta: { name: "a", uid: "u" },',
    '  spec: { replicas: 1 } })',
    '  -> { done: true }',
  ]);
});

it('indents the contents of a long field further than the next field', () => {
  expect(wrapValueLines('{ meta: { name: "abcdef", uid: "abcdef" }, spec: 1 }', 28)).toEqual([
    '{ meta: { name: "abcdef",',
    '    uid: "abcdef" },',
    '  spec: 1 }',
  ]);
});

it('never breaks inside a string or before a parenthesized annotation', () => {
  expect(wrapValueLines('["a, b, [c, d", "e"]', 16)).toEqual(['["a, b, [c, d",', '  "e"]']);
  expect(wrapValueLines('  web-1 (old, ready), web-2 (old, ready)', 32)).toEqual([
    '  web-1 (old, ready),',
    '    web-2 (old, ready)',
  ]);
});

it('never breaks inside an index', () => {
  expect(wrapValueLines('terms[0].values[10], next', 12)).toEqual([
    'terms[0].values[10],',
    '  next',
  ]);
});

it("wraps an error's message as prose, and keeps it indented", () => {
  expect(wrapValue('parse("!") -> threw Error: found !, expected a key or the end', 34)).toEqual([
    'parse("!")',
    '  -> threw Error: found !,',
    '    expected a key or the end',
  ]);
});
