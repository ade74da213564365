import type { FieldError } from 'course/kit';
import { expect, it } from 'vitest';
import { findNewErrors } from './new-errors.ts';

const stored = { data: { 'a.txt': 'long' }, items: [{ mode: 'a', image: 'a' }] };

it.each<[FieldError['type'], string, object, boolean]>([
  ['FieldValueTooLong', 'data[a.txt]', { items: [] }, false],
  ['FieldValueTooLong', 'data[a.txt]', { data: { 'a.txt': 'longer' } }, true],
  ['FieldValueTooLong', 'data', { data: { 'b.txt': 'longer' } }, true],
  ['FieldValueForbidden', 'items[0].mode', { items: [{ mode: 'a', image: 'b' }] }, false],
  ['FieldValueForbidden', 'items[0].mode', { items: [{ mode: 'b', image: 'a' }] }, true],
  ['FieldValueForbidden', 'items[0]', { items: [{ mode: 'a', image: 'b' }] }, false],
  ['FieldValueRequired', 'spec.name', { items: [] }, false],
])('a stored %s at %s is new after the change %j: %s', (type, field, change, isNew) => {
  const error = { type, field, detail: 'the same text' };
  expect(findNewErrors(() => [error], { ...stored, ...change }, stored)).toEqual(
    isNew ? [error] : [],
  );
});
