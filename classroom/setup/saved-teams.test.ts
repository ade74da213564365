import { describe, expect, it } from 'vitest';
import type { TeamChange } from '../adjustments/save-change.ts';
import { Answers } from '../assignment/answers.ts';
import type { Assignment } from '../assignment/assignment.ts';
import { toIdentity } from '../assignment/identity.ts';
import { parseRoster } from '../assignment/roster.ts';
import type { Preview } from '../reading/preview.ts';
import { teamTables } from '../store/adjustments.ts';
import { FakeClass, rulesWithDeadline } from '../testing/fake-class.ts';
import { fakeRules } from '../testing/fake-rows.ts';
import { createFakeSetup, formatRosterCsv } from '../testing/fake-setup.ts';
import { parseTeams } from '../testing/fake-teams.ts';
import type { PreviousRun } from './previous-run.ts';

const saved = 'Red: ada ben, Blue: cy, dee eve';

describe("a roster that differs from the week's copy", () => {
  const parse = (csv: string) => parseRoster(csv, 'roster.csv');

  function findChange(csv: string, savedCsv: string | null = formatRosterCsv(saved, 'team')) {
    const rosters = savedCsv ? [parse(savedCsv).map(toIdentity)] : [];
    const previous = {
      inputs: { setup: createFakeSetup('/week-1', savedCsv), rules: fakeRules },
      people: {
        rosters,
        previous: new Map(),
        owners: {},
        adjustedIds: new Map(),
      },
    } as unknown as PreviousRun;
    return findTeamChange(previous, parse(csv), new Answers());
  }

  it.each([
    ['the rows are in another order', 'dee eve, Blue: cy, Red: ben ada'],
    ['a student has dropped the class', 'Red: ada, Blue: cy, dee eve'],
    ['a student without a team has joined', `${saved} fay`],
  ])('has the same teams if %s', async (_, roster) => {
    expect(await findChange(formatRosterCsv(roster))).toBeUndefined();
  });

  it('has nothing to compare with if the week had no roster', async () => {
    expect(await findChange(formatRosterCsv(saved), null)).toBeUndefined();
  });

  it.each([
    ['a team is renamed', 'dee eve, Blue: cy, Pink: ben ada', false, true],
    ['a student moves', 'Red: ada, Blue: ben cy, dee eve', true, true],
    ['a team splits', 'Red: ada, Pink: ben, Blue: cy, dee eve', true, true],
    ['two students form a team', 'Red: ada ben, Blue: cy, Pink: dee eve', true, true],
    ['a new student joins a team', 'Red: ada ben fay, Blue: cy, dee eve', false, false],
  ])('is noticed if %s', async (_, roster, isRegrouped, isOnlyChange) => {
    expect(await findChange(formatRosterCsv(roster))).toMatchObject({ isRegrouped, isOnlyChange });
  });

  it('has more than new teams if a name was corrected too', async () => {
    const csv = formatRosterCsv('Pink: ada ben, Blue: cy, dee eve').replace('cy,cy', 'cy,Cy Cole');
    expect(await findChange(csv)).toMatchObject({ isOnlyChange: false });
  });

  it('can be read with the saved teams, in which a new student has none', async () => {
    const change = await findChange(formatRosterCsv('Pink: ada cy fay'));
    expect(change!.savedTeams).toMatchObject([
      { id: 'ada', group: 'Red', team: 'by-header' },
      { id: 'cy', group: 'Blue' },
      { id: 'fay', group: '', team: undefined },
    ]);
    expect(change!.known).toEqual(new Set(['ada', 'ben', 'cy', 'dee', 'eve']));
  });
});

describe('what the teacher is told about new teams', () => {
  const moved = 'Red: ada, Blue: ben cy, dee eve';

  /** Returns the parts of a dry run that say who has what. */
  async function preview({ store: { data } }: FakeClass): Promise<Preview> {
    const histories = await data.facts.get('uploads');
    const submitted = (await data.learners()).map((person, index) => {
      const { inRoster } = person;
      return { person, inRoster, attempts: histories[index]!.uploads, possibleMatches: [] };
    });
    const logs = await Promise.all(
      teamTables.map(async (one) => [one, await readSharedLog(data, one)]),
    );
    const nothingOpen = { questions: [], partners: [] };
    return { ...nothingOpen, submitted, logs: Object.fromEntries(logs) } as unknown as Preview;
  }

  async function listMoves(
    week: FakeClass,
    roster: string,
    amend: (before: Preview) => object = () => ({}),
  ): Promise<string[]> {
    const before = await preview(week);
    await week.regrade(roster);
    const change = {
      known: new Set(parseTeams(saved).map(({ id }) => id)),
    } as unknown as TeamChange;
    const assignment = rulesWithDeadline as unknown as Assignment;
    return describeMoves(change, { ...before, ...amend(before) }, await preview(week), assignment);
  }

  it.each([
    [moved, ['ben would get the work in "cy.zip", instead of the work in "ada.zip".']],
    ['Red: ada, Pink: ben, Blue: cy, dee eve', ['ben would lose the work in "ada.zip".']],
    ['Red: ada ben dee eve, Blue: cy', ['dee and eve would get the work in "ada.zip".']],
    ['Pink: ada ben, Red: cy, dee eve', []],
    ['Red: ada ben fay, Blue: cy, dee eve', []],
  ])('with the roster "%s" is %j', async (roster, expected) => {
    const week = await FakeClass.open(saved, ['ada.zip', 'cy.zip']);
    expect(await listMoves(week, roster)).toEqual(expected);
  });

  it("includes a team's marks, but not those that a student keeps", async () => {
    const week = await FakeClass.open(saved);
    await week.override('Red', 7);
    await week.extend('Red', 2);
    await week.comment('Red', 'Well done');
    await week.override('ben', 1, { group: 'a' });
    expect(await listMoves(week, moved)).toEqual([
      'ben would lose 7 points for etcd/watch, the extension "2d" and the comment "Well done".',
    ]);
  });

  it('includes the marks that the teacher would have to choose between', async () => {
    const week = await FakeClass.open(saved, ['ada.zip', 'cy.zip']);
    await week.override('Red', 7);
    await week.override('Blue', 5);
    await week.extend('Red', 2);
    await week.extend('Blue', 3);
    expect(await listMoves(week, 'Red: ada ben cy, dee eve')).toEqual([
      'ada and ben would get the work in "cy.zip", 5 points for etcd/watch and the extension "3d".',
      'cy would get the work in "ada.zip", 7 points for etcd/watch and the extension "2d".',
    ]);
  });

  const changeStudent = (id: string, fields: object) => (before: Preview) => ({
    submitted: before.submitted.map((one) => (one.person.id === id ? { ...one, ...fields } : one)),
  });

  it.each<[string, (before: Preview) => object, number]>([
    ['who works with whom', () => ({ questions: [{ about: 'groups', learners: ['ben'] }] }), 0],
    ['whether he is a partner', () => ({ partners: [{ learner: 'ben' }] }), 0],
    ['whether an entry is his', changeStudent('ben', { possibleMatches: ['cy.zip'] }), 0],
    ['whose work that is', changeStudent('cy', { inRoster: false }), 0],
    ['a time', () => ({ questions: [{ about: 'time', learners: ['ben'] }] }), 1],
  ])('leaves out work that answers a question about teams: %s', async (_, amend, count) => {
    const week = await FakeClass.open(saved, ['cy.zip']);
    expect(await listMoves(week, moved, amend)).toHaveLength(count);
  });

  it('leaves out an excused student', async () => {
    const week = await FakeClass.open(saved, ['cy.zip']);
    week.details = { ben: { excused: true } };
    expect(await listMoves(week, moved)).toEqual([]);
  });
});
