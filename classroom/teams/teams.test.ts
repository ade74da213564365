import { expect, it } from 'vitest';
import { areRosterTeammates } from '../assignment/roster-teams.ts';
import { createFakeTeams, type FakeUpload, parseTeams } from '../testing/fake-teams.ts';

it.each<[string, string, FakeUpload[], string | null]>([
  ['the roster gives her a team', 'Red: ada ben, Blue: cy', [], 'Red: ada ben'],
  ['she is its only member', 'Red: ada, Blue: ben', [], 'Red: ada'],
  ['no one has a team', 'ada ben', ['ada.zip', 'ben.zip'], null],
  ['she hands in with Ben', 'ada ben cy', ['ada+ben.zip'], 'ada ben'],
  ['Ben also hands in with Cy', 'ada ben cy', ['ada+ben.zip', 'ben+cy.zip'], 'ada ben cy'],
  ['she hands in with a team', 'ada, Red: ben cy', ['ada+ben.zip'], 'Red: ada ben cy'],
  ['an entry names two teams', 'Red: ada, Blue: ben', ['ada+ben.zip'], 'Red: ada'],
  ['she only shared an older upload', 'ada ben', [{ name: 'ada+ben.zip', origin: 'kept' }], null],
])("finds Ada's team if %s", (_, roster, uploads, team) => {
  expect(createFakeTeams(roster, uploads).get('ada')).toEqual(team && parseTeam(team));
});

it.each([
  ['ada', 'ben', true],
  ['ada', 'cy', false],
  ['dee', 'eve', false],
  ['dee', 'dee', true],
])('says whether %s and %s are teammates, with or without the uploads', (a, b, expected) => {
  const roster = 'Red: ada ben, Blue: cy, dee eve';
  const students = new Map(parseTeams(roster).map((one) => [one.id, one]));
  expect(areRosterTeammates(students.get(a)!, students.get(b)!)).toBe(expected);
  expect(createFakeTeams(roster).areTeammates(a, b)).toBe(expected);
});

it('counts a team once, and each student without one', () => {
  expect(createFakeTeams('Red: ada ben, cy dee').count(['ada', 'ben', 'cy', 'dee'])).toBe(3);
});

it('has no team for a student who has dropped the class', () => {
  const teams = createFakeTeams('Red: ada', ['ada.zip']);
  expect(teams.get('ben')).toBeNull();
  expect(teams.listEntries('ben')).toEqual([]);
});

it('lets a student without a team hold all her uploads, starting with the one that counts', () => {
  const teams = createFakeTeams('ada', ['ada-1.zip', 'ada-2.zip']);
  expect(teams.listEntries('ada', 1)).toEqual(['ada-1.zip', 'ada-2.zip']);
});

it.each([
  ['ada.zip', {}, ['ada.zip']],
  ['ada-final.zip', { 'ada.zip': ['ada-final.zip'] }, []],
])(
  'recognizes an entry that has gained a second upload and is called %s',
  (name, renames, newWork) => {
    const before = createFakeTeams('ada', [{ name: 'ada.zip', key: 'first' }]);
    const after = createFakeTeams(
      'ada',
      ['first', 'second'].map((key) => ({ name, key })),
    );
    expect(Object.fromEntries(before.findRenames(after))).toEqual(renames);
    expect(before.listNewWork(after)).toEqual(newWork);
  },
);

it("doesn't take an entry for renamed while it still has one of its uploads", () => {
  const first = { name: 'ada.zip', key: 'first' };
  const before = createFakeTeams('ada ben', [first, { name: 'ada.zip', key: 'second' }]);
  const after = createFakeTeams('ada ben', [first, { name: 'ben.zip', key: 'second' }]);
  expect(before.findRenames(after).size).toBe(0);
});
