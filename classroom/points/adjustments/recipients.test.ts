import { expect, it } from 'vitest';
import { FakeClass } from '../../testing/fake-class.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { ChangeScope } from './recipients.ts';

const points = { exercise: 'etcd/watch' };

const listIds = (rows: readonly GradebookRow[]): string =>
  rows.map(({ learner }) => learner.id).join(' ');

async function find(week: FakeClass, name: string, scope: ChangeScope) {
  const { rows, others, upload } = await week.findRecipients(name, scope);
  return { gets: listIds(rows), leftOut: listIds(others), upload: upload?.name };
}

it.each([
  ['ben', { gets: 'ben', leftOut: 'ada' }],
  ['ben --team', { gets: 'ben ada', leftOut: '', upload: 'ben (no files)' }],
  ['Red', { gets: 'ada ben', leftOut: '', upload: 'Red (no files)' }],
  ['cy --team', { gets: 'cy', leftOut: '', upload: 'cy.zip' }],
  ['dee --team', { gets: 'dee eve', leftOut: '', upload: 'dee+eve.zip' }],
  ['fay --team', { gets: 'fay', leftOut: '' }],
])('finds whom points for %s go to', async (name, expected) => {
  const week = await FakeClass.open('Red: ada ben, Blue: cy, dee eve fay', [
    'cy.zip',
    'dee+eve.zip',
  ]);
  expect(await find(week, name, points)).toEqual(expected);
});

it.each<[string, string, ChangeScope, object]>([
  ['points', 'ada --team', points, { gets: 'ada cy', upload: 'ada.zip' }],
  ['points', 'Red', points, { gets: 'ada ben', upload: 'Red (no files)' }],
  ['an extension', 'ada --team', { isExtension: true }, { gets: 'ada ben' }],
])("finds who gets %s for %s if Ada's work isn't her team's", async (_, name, scope, expected) => {
  const week = await FakeClass.open('Red: ada ben, Blue: cy', ['ada.zip']);
  await week.answer('ada.zip=ada,cy');
  expect(await find(week, name, scope)).toMatchObject(expected);
});

it('leaves out a former partner once other work counts', async () => {
  const week = await FakeClass.open('ada ben', ['ada+ben.zip', 'ada.zip']);
  expect(await find(week, 'ada --team', points)).toEqual({ gets: 'ada', leftOut: '' });
});
