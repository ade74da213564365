import { expect, it } from 'vitest';
import { breakLines } from './break-value.ts';

it('a call breaks before its answer, and a value between its outer fields', () => {
  const call = 'f({ meta: { name: "a", uid: "u" }, spec: { replicas: 1 } }) -> { done: true }';
  expect(breakLines(call, 80)).toEqual([call]);
  expect(breakLines(call, 40)).toEqual([
    'f({ meta: { name: "a", uid: "u" },',
    '  spec: { replicas: 1 } })',
    '  -> { done: true }',
  ]);
});

it('the parts of a long field stand further in than the next field', () => {
  expect(breakLines('{ meta: { name: "abcdef", uid: "abcdef" }, spec: 1 }', 28)).toEqual([
    '{ meta: { name: "abcdef",',
    '    uid: "abcdef" },',
    '  spec: 1 }',
  ]);
});

it('a text and a remark in brackets stay whole', () => {
  expect(breakLines('["a, b, [c, d", "e"]', 16)).toEqual(['["a, b, [c, d",', '  "e"]']);
  expect(breakLines('  web-1 (old, ready), web-2 (old, ready)', 32)).toEqual([
    '  web-1 (old, ready),',
    '    web-2 (old, ready)',
  ]);
});
