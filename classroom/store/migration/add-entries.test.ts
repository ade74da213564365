import { expect, it } from 'vitest';

const adjustment = { atMs: 0, learner: 'ada', team: { name: 'red', members: ['ada', 'ben'] } };

it.each([
  ['nothing has changed', { ada: 'red', ben: 'red' }, ['/team/red']],
  ['the team has a new member', { ada: 'red', ben: 'red', cy: 'red' }, ['/team/red']],
  ['her teammate has moved on', { ada: 'red', ben: 'blue' }, ['/team/red']],
  ['the team has a new name', { ada: 'blue', ben: 'blue' }, ['/team/blue']],
  ['she works alone', { ada: '', ben: 'red' }, undefined],
  ['she has joined another team', { ada: 'blue', ben: 'red', cy: 'blue' }, undefined],
  ['her new team has the old name', { ada: 'red', ben: 'blue', cy: 'red' }, undefined],
  ['others have taken over the name', { ada: 'blue', ben: 'blue', cy: 'red' }, undefined],
])("decides what an older release's adjustment follows if %s", async (_, roster, entries) => {
  const people = Object.entries(roster).map(([id, group]) => ({ id, group }));
  const [migrated] = await addEntries([adjustment], Teams.fromStored(people), null as never);
  expect((migrated as { entries?: string[] }).entries).toEqual(entries);
});
