import { expect, it } from 'vitest';
import { ConcurrentChangeError } from '../../store/adjustment-log.ts';
import type { Override } from '../../store/adjustments.ts';
import { FakeClass } from '../../testing/fake-class.ts';
import { fakeRules } from '../../testing/fake-rows.ts';
import { saveChange } from './save-change.ts';

const roster = 'Red: ada ben, Blue: cy';

it("stores a team's points as one row", async () => {
  const week = await FakeClass.open(roster, ['ada.zip']);
  await week.override('Red', 7);
  const [upload] = await week.store.data.facts.get('authors');
  expect(await week.store.data.adjustments.list('overrides')).toMatchObject([
    { learner: '', uploadId: upload!.id, points: 7 },
  ]);
});

it("gives a leaver back the own points that his team's had replaced", async () => {
  const week = await FakeClass.open(roster, ['ada.zip']);
  await week.override('ben', 3);
  await week.override('Red', 7);
  await week.regrade('Red: ada, Blue: ben cy');
  expect(await week.readPoints()).toEqual({ ada: 7, ben: 3 });
});

it('lets a member be given the same own points again after they were replaced', async () => {
  const week = await FakeClass.open(roster, ['ada.zip']);
  await week.override('ben', 3);
  await week.override('Red', 7);
  await week.override('ben', 3);
  expect(await week.readPoints()).toEqual({ ada: 7, ben: 3 });
});

it.each<[string, Partial<Override>]>([
  ['exercise', { exercise: 'etcd/lease' }],
  ['test group', { group: 'a' }],
])('exempts a member who only has own points for another %s', async (_, other) => {
  const exercises = [...fakeRules.exercises, { id: 'etcd/lease', title: 'Lease', points: 10 }];
  const week = await FakeClass.open(roster, ['ada.zip'], { ...fakeRules, exercises });
  await week.override('Red', 7);
  await week.override('ada', 1, other);
  await week.override('ada', null);
  expect(await week.readPoints()).toEqual({ ben: 7 });
});

it("stores nothing, not even a team's empty upload, if someone else was first", async () => {
  const week = await FakeClass.open(roster);
  const recipients = await week.findRecipients('Red');
  await week.comment('cy', 'First');
  const saved = saveChange(week, recipients, { table: 'overall_comments', text: 'Second' }, 0);
  await expect(saved).rejects.toThrow(ConcurrentChangeError);
  expect(await week.readComments()).toEqual({ cy: 'First' });
  expect(await week.readAuthors()).toEqual([]);
});
