import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { parseRoster } from '../assignment/roster.ts';
import type { GroupMeaning } from '../discovery/class-submissions.ts';
import { openFileStore } from '../store/file-store.ts';
import { fakeRules } from '../testing/fake-rows.ts';
import { createFakeSetup, formatRosterCsv } from '../testing/fake-setup.ts';
import type { RunRequest } from './run-request.ts';

interface Week {
  readonly folder?: string;
  readonly groups?: GroupMeaning;
  readonly csv?: string | null;
  /** Whether the members of most groups submitted different work. */
  readonly isDivided?: boolean;
}

const teams = 'A: ada ben, B: cy dee';
const csv = formatRosterCsv(teams);

/** Saves some weeks, and returns what a new week beside them takes over. */
async function carryOver(
  weeks: readonly Week[],
  { csv: text = csv, isDivided = false, ...request }: Week & Partial<RunRequest> = {},
): Promise<CarriedGroups | undefined> {
  const term = join(createTempDir('term '), 'results');
  for (const [index, week] of weeks.entries()) {
    const out = join(term, week.folder ?? `week-${index + 1}`);
    const setup = createFakeSetup(out, week.csv === undefined ? csv : week.csv);
    const store = openFileStore(out);
    await store.data.transaction(async ({ facts }) => {
      await facts.set('rules', fakeRules);
      await facts.set('set-up', { ...setup, isDivided: week.isDivided });
      await facts.set('groups', week.groups);
    });
    await store.close();
  }
  const roster = text === null ? null : parseRoster(text, 'roster.csv');
  return carryOverGroups({ out: join(term, 'week-9'), ...request }, roster, async () => isDivided);
}

const asTeams: Week = { groups: 'teams' };
const asSections: Week = { groups: 'sections' };
const divided = { isDivided: true };
const withRoster = (roster: string, column?: string) => ({ csv: formatRosterCsv(roster, column) });

it.each([
  ['teams', 'sections', {}],
  ['sections', 'teams', divided],
] as const)('reuses --groups %s, and says how to choose %s', async (groups, opposite, now) => {
  expect(await carryOver([{ groups }], now)).toEqual({
    groups,
    note: expect.stringMatching(`count as ${groups}, as they do in .*week-1.*--groups ${opposite}`),
  });
});

it.each<[string, Week[], Parameters<typeof carryOver>[1]]>([
  ['several weeks agree', [asTeams, {}, asTeams], {}],
  ['only that week worked the same way', [asSections, asTeams], {}],
  ['its teams also split up their work', [{ ...asTeams, ...divided }], divided],
  [
    'only the roster file links the two',
    [{ ...asTeams, folder: 'raft' }],
    { roster: '/roster.csv' },
  ],
  ['a student has dropped the class', [asTeams], withRoster('A: ada ben, B: cy')],
  ['a new student has joined a group', [asTeams], withRoster(`${teams} eve`)],
  ['a new student has no group', [asTeams], withRoster(`${teams}, eve`)],
])("reuses another week's teams if %s", async (_, weeks, now) => {
  expect(await carryOver(weeks, now)).toMatchObject({ groups: 'teams' });
});

it.each<[string, Week[], Parameters<typeof carryOver>[1]]>([
  ['the teacher passes --groups', [asTeams], asSections],
  ['this week has no roster', [asTeams], { csv: null }],
  ['no one has a group', [{ ...asTeams, ...withRoster('ada ben') }], withRoster('ada ben')],
  ['no week has an answer', [{}], {}],
  ['two weeks disagree', [{ ...asSections, isDivided: false }, asTeams, asTeams], {}],
  ['teammates now submit different work', [asTeams], divided],
  ['a section now submits together', [{ ...asSections, ...divided }], {}],
  ['the other week is from another course', [{ ...asTeams, folder: 'raft' }], { roster: '/b.csv' }],
  [
    'the other week has no roster',
    [
      { ...asTeams, folder: 'raft', csv: null },
      { ...asTeams, csv: null },
    ],
    {},
  ],
  ["the other week's roster is unreadable", [{ ...asTeams, csv: '' }], {}],
  ['a student has moved', [asTeams], withRoster('A: ada, B: ben cy dee')],
  ['there is a new group', [asTeams], withRoster(`${teams}, C: eve`)],
  ['half of the students are new', [asTeams], withRoster('A: ada eve, B: cy fay')],
  ['the column has another meaning', [asTeams], withRoster(teams, 'team')],
])('reuses no answer if %s', async (_, weeks, now) => {
  expect(await carryOver(weeks, now)).toBeUndefined();
});
