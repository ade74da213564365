import { expect, it } from 'vitest';
import { FakeClass } from '../../testing/fake-class.ts';
import type { FakeUpload } from '../../testing/fake-teams.ts';

const first = { name: 'ada.zip', key: 'first' };

/** Grades `first`, and then another download. Returns the ids on record after each. */
async function listIds(download: readonly FakeUpload[]): Promise<[string[], string[]]> {
  const week = await FakeClass.open('ada ben', [first]);
  const read = async () => (await week.store.data.facts.get('authors')).map(({ id }) => id);
  const before = await read();
  await week.regrade('ada ben', download);
  return [before, await read()];
}

it.each<[string, FakeUpload[]]>([
  ['is unchanged', [first]],
  ['is renamed', [{ ...first, name: 'ada-final.zip' }]],
  ['is gone', []],
])('keeps the one record of an upload that %s', async (_, download) => {
  const [before, after] = await listIds(download);
  expect(after).toEqual(before);
});

it.each<[string, FakeUpload[]]>([
  ['other files under the same name', [{ ...first, key: 'second' }]],
  ['a copy beside it', [first, { ...first, name: 'ada-copy.zip' }]],
  ["another student's copy", [first, { ...first, name: 'ben.zip' }]],
  ["another student's copy, even if the original is gone", [{ ...first, name: 'ben.zip' }]],
])('adds a record for %s', async (_, download) => {
  const [[id], after] = await listIds(download);
  expect(after).toEqual([id, expect.not.stringContaining(id!)]);
});

it('tells a renamed upload from a copy that turns up in its old place', async () => {
  const renamed = { ...first, name: 'ada-final.zip' };
  const week = await FakeClass.open('ada', [first]);
  await week.regrade('ada', [renamed]);
  await week.regrade('ada', [renamed, first]);
  expect(await week.readAuthors()).toEqual(['ada-final.zip: ada', 'ada.zip: ada']);
});

it('gives an upload the same id in two copies of a class that read it separately', async () => {
  const [, mine] = await listIds([first, 'ben.zip', 'ada-2.zip']);
  const [, theirs] = await listIds([first, 'ada-2.zip', 'ben.zip']);
  expect(mine).toEqual([theirs[0], theirs[2], theirs[1]]);
});
