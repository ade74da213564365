import { expect, it } from 'vitest';
import { areRosterTeammates } from '../../inputs/assignment/roster-teams.ts';
import { createFakeRoster, createFakeTeams } from '../../testing/fake-teams.ts';

const roster = 'Red: ada ben, Blue: cy, dee eve';

it.each([
  ['ada', 'ben', true],
  ['ada', 'cy', false],
  ['dee', 'eve', false],
  ['dee', 'dee', true],
])('says whether %s and %s are teammates, just as the matching does', (a, b, expected) => {
  const students = new Map(createFakeRoster(roster).map((one) => [one.id, one]));
  expect(areRosterTeammates(students.get(a)!, students.get(b)!)).toBe(expected);
  expect(createFakeTeams(roster).listTeammates(a).includes(b)).toBe(expected);
});

it.each([
  ['the rows are in another order', 'dee eve, Blue: cy, Red: ben ada', ''],
  ['a student drops the class', 'Red: ada, Blue: cy, dee eve', ''],
  ['a student without a team is new', `${roster} fay`, ''],
  ['a team has a new name', 'Pink: ada ben, Blue: cy, dee eve', ''],
  ['two teams swap their names', 'Blue: ada ben, Red: cy, dee eve', 'ada ben cy'],
  ['a student moves', 'Red: ada, Blue: ben cy, dee eve', 'ada ben cy'],
  ['a new student joins a team', 'Red: ada ben, Blue: cy fay, dee eve', 'cy fay'],
])('lists who is regrouped if %s', (_, changed, expected) => {
  const regrouped = createFakeTeams(changed).listRegrouped(createFakeTeams(roster));
  expect([...regrouped].join(' ')).toBe(expected);
});
