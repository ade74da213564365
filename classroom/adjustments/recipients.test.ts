import { expect, it } from 'vitest';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { FakeClass } from '../testing/fake-class.ts';
import { findRecipients } from './recipients.ts';

const listIds = (rows: readonly GradebookRow[]): string =>
  rows.map(({ learner }) => learner.id).join(' ');

it.each([
  ['ben', { gets: 'ben', leftOut: 'ada' }],
  ['ben --team', { gets: 'ben ada', leftOut: '', team: 'Red' }],
  ['Red', { gets: 'ada ben', leftOut: '', team: 'Red' }],
  ['dee --team', { gets: 'dee eve', leftOut: '', team: '' }],
  ['fay --team', { gets: 'fay', leftOut: '' }],
])('finds whom a change for %s goes to', async (args, expected) => {
  const week = await FakeClass.open('Red: ada ben, Blue: cy, dee eve fay', ['dee+eve.zip']);
  const [name, flag] = args.split(' ');
  const { rows, others, team } = await findRecipients(week, name!, flag ? true : undefined);
  expect({ gets: listIds(rows), leftOut: listIds(others), team: team?.name }).toEqual(expected);
});
