import { expect, it } from 'vitest';
import { Answers } from './answers.ts';
import { parseRoster } from './roster.ts';

/** Returns the teams of students who all have team 1, after a split. */
function split(sections: readonly string[]): string[] {
  const rows = sections.map((section, index) => `s${index},"${section}",1`);
  const text = ['login_id,sections,group_name', ...rows].join('\n');
  const answers = new Answers({ teams: 'per-section' });
  return parseRoster(text, 'roster.csv', {}, answers).map(({ group }) => group);
}

it.each([
  ['differ in case', ['Monday', 'monday']],
  ['are in another order', ['Lab A and Lecture', 'Lecture and Lab A']],
  ['are missing for a student', ['Monday', '', '-']],
  ['include an extra one', ['Monday', 'Honors, Monday, and Online']],
])('keeps a team whole if its sections %s', (_, sections) => {
  expect(new Set(split(sections))).toEqual(new Set(['1']));
});

it.each([
  [
    ['N', 'O'],
    ['N / 1', 'O / 1'],
  ],
  [
    ['Lab A and Lecture', 'Lecture and Lab B'],
    ['Lab A / 1', 'Lab B / 1'],
  ],
  [
    ['Monday, Team 1', 'Team 1, Tuesday'],
    ['Monday / 1', 'Tuesday / 1'],
  ],
  [
    ['Honors and Monday', 'Monday', 'Tuesday'],
    ['Monday / 1', 'Monday / 1', 'Tuesday / 1'],
  ],
  [
    ['Monday', 'Tuesday', 'Monday and Tuesday', ''],
    ['Monday / 1', 'Tuesday / 1', '', ''],
  ],
])('splits a team from the sections %j', (sections, teams) => {
  expect(split(sections)).toEqual(teams);
});

it("doesn't split partners who name each other", () => {
  const text = 'id,section,With\n1001,Monday,1002\n1002,Tuesday,\n1003,Monday,';
  const answers = new Answers({ With: 'partner', teams: 'per-section' });
  const groups = parseRoster(text, 'roster.csv', {}, answers).map(({ group }) => group);
  expect(groups).toEqual(['1001 + 1002', '1001 + 1002', '']);
});
