import { expect, it } from 'vitest';
import { Teams } from './teams.ts';

const adjustment = { learner: 'ada', team: { name: 'red', members: ['ada', 'ben'] } };

it.each([
  ['nothing has changed', { ada: 'red', ben: 'red' }, false],
  ['the team has a new member', { ada: 'red', ben: 'red', cy: 'red' }, false],
  ['her teammate has moved on', { ada: 'red', ben: 'blue' }, false],
  ['the team has a new name', { ada: 'blue', ben: 'blue' }, false],
  ['she works alone', { ada: '', ben: 'red' }, true],
  ['she has joined another team', { ada: 'blue', ben: 'red', cy: 'blue' }, true],
  ['her new team has the old name', { ada: 'red', ben: 'blue', cy: 'red' }, true],
  ['others have taken over the name', { ada: 'blue', ben: 'blue', cy: 'red' }, true],
])('decides whether a student has left her team if %s', (_, roster, hasLeft) => {
  const people = Object.entries(roster).map(([id, group]) => ({ id, group }));
  expect(Teams.fromStored(people).hasLeft(adjustment)).toBe(hasLeft);
});
