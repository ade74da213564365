import { expect, it } from 'vitest';
import { FakeClass } from '../testing/fake-class.ts';

it('follows the last entry in a class whose release recorded no uploads', async () => {
  const week = await FakeClass.open('Red: ada ben');
  const work = { entry: '/in/ben.zip', tree: 'first' };
  week.details = { ada: work, ben: work };
  await week.regrade('Red: ada ben');
  await week.override('Red', 7);
  week.details = { ben: { entry: '/in/ben-renamed.zip', tree: 'first' } };
  await week.regrade('Red: ada, Blue: ben');
  expect(await week.readPoints()).toEqual({ ben: 7 });
});

it('only takes students for a team by their entry if their uploads are recorded', async () => {
  const week = await FakeClass.open('ada ben');
  week.details = { ada: { entry: '/in/ada+ben.zip' }, ben: { entry: '/in/ada+ben.zip' } };
  await week.regrade('ada ben');
  expect((await readTeams(week.store.data)).areTeammates('ada', 'ben')).toBe(false);
  await week.regrade('ada ben', ['ada+ben.zip']);
  expect((await readTeams(week.store.data)).areTeammates('ada', 'ben')).toBe(true);
});

it("ties an older release's points to the newest upload before another one arrives", async () => {
  const uploads = ['ada-1.zip', 'ada-2.zip', 'ada-3.zip'];
  const week = await FakeClass.open('ada', uploads);
  await week.override('ada', 7);
  await week.regrade('ada', [...uploads, 'ada-4.zip']);
  const [override] = await week.store.data.adjustments.list('overrides');
  expect(override!.upload).toMatchObject({ name: 'ada-3.zip' });
});
