import { describe, expect, it } from 'vitest';
import type { GroupMeaning } from '../../authors/attempts/class-submissions.ts';
import { Answers } from '../../inputs/assignment/answers.ts';
import { toIdentity } from '../../inputs/assignment/identity.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { fakeRules } from '../../testing/fake-rows.ts';
import { createFakeSetup, formatRosterCsv } from '../../testing/fake-setup.ts';
import { parseTeams } from '../../testing/fake-teams.ts';
import type { PreviousRun } from './previous-run.ts';
import { listTeamChanges } from './team-changes.ts';

const saved = 'Red: ada ben, Blue: cy, dee eve';
const moved = 'Red: ada, Blue: ben cy, dee eve';
const parse = (csv: string) => parseRoster(csv, 'roster.csv');

function listChanges(
  csv: string,
  before: string | null = saved,
  groups: GroupMeaning = 'teams',
): Promise<string[]> {
  const savedCsv = before && formatRosterCsv(before, 'team');
  const rosters = savedCsv ? [parse(savedCsv).map(toIdentity)] : [];
  const previous = {
    inputs: { setup: createFakeSetup('/week-1', savedCsv), rules: fakeRules, knownTexts: [] },
    learners: before ? parseTeams(before) : [],
    people: { rosters, previous: new Map(), owners: {}, adjustedIds: new Map() },
  } as unknown as PreviousRun;
  return listTeamChanges(previous, parse(csv), new Answers(), groups);
}

describe("a roster that differs from the week's copy", () => {
  it.each([
    ['the rows are in another order', 'dee eve, Blue: cy, Red: ben ada'],
    ['a student has dropped the class', 'Red: ada, Blue: cy, dee eve'],
    ['a student without a team has joined', `${saved} fay`],
    ['a team is renamed', 'dee eve, Blue: cy, Pink: ben ada'],
  ])('has the same teams if %s', async (_, roster) => {
    expect(await listChanges(formatRosterCsv(roster))).toEqual([]);
  });

  it('has nothing to compare with if the week had no roster', async () => {
    expect(await listChanges(formatRosterCsv(saved), null)).toEqual([]);
  });

  it('moves no one if its groups are sections', async () => {
    expect(await listChanges(formatRosterCsv(moved), saved, 'sections')).toEqual([]);
  });

  it.each([
    ['a student moves', moved, ['ben had "Red", and now has "Blue".']],
    [
      'a team splits',
      'Red: ada, Pink: ben, Blue: cy, dee eve',
      ['ben had "Red", and now has "Pink".'],
    ],
    [
      'two students form a team',
      'Red: ada ben, Blue: cy, Pink: dee eve',
      ['dee had no team, and now has "Pink".', 'eve had no team, and now has "Pink".'],
    ],
    [
      'a new student joins a team',
      'Red: ada ben fay, Blue: cy, dee eve',
      ['fay is new to the class, and now has "Red".'],
    ],
    [
      'no one has a team anymore',
      'ada ben dee eve',
      ['ada had "Red", and now has no team.', 'ben had "Red", and now has no team.'],
    ],
  ])('is described if %s', async (_, roster, expected) => {
    expect(await listChanges(formatRosterCsv(roster))).toEqual(expected);
  });

  it('names a student as the file does now', async () => {
    const csv = formatRosterCsv(moved).replace('ben,ben', 'ben,Ben Brandt');
    expect(await listChanges(csv)).toEqual(['Ben Brandt (ben) had "Red", and now has "Blue".']);
  });

  it('lists only the first students of a large class', async () => {
    const ids = Array.from({ length: 25 }, (_, index) => `s${index}`).join(' ');
    const lines = await listChanges(formatRosterCsv(`Red: ${ids}`), ids);
    expect(lines.slice(19)).toEqual(['s19 had no team, and now has "Red".', 'And 5 more.']);
  });
});
