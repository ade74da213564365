import { expect, it } from 'vitest';
import { FakeClass } from '../../testing/fake-class.ts';
import { createCoauthorCheck } from './coauthors.ts';

it.each([
  ['a team with an upload', 'ada ben', true],
  ['two who hand in together', 'eve fay', true],
  ['one student', 'cy', true],
  ['a team that only shares an extension', 'cy dee', false],
  ['a team and someone else', 'ada ben eve', false],
])('says whether %s may have the same file', async (_, ids, expected) => {
  const week = await FakeClass.open('Red: ada ben, Blue: cy dee, eve fay', ['Red', 'eve+fay']);
  await week.extend('Blue', 2);
  const areCoauthors = createCoauthorCheck(await week.store.data.facts.get('authors'));
  expect(areCoauthors(ids.split(' '))).toBe(expected);
});
