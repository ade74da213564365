import { describe, expect, it } from 'vitest';
import type { Adjustment } from '../store/adjustments.ts';
import { createFakeTeams } from '../testing/fake-teams.ts';
import type { Entry } from './read-entries.ts';

const mark = createTeamMark('Red: ada ben', 7, ['ada.zip']);
const moved = 'Red: ada cy, Blue: ben';
const cysOwn = createOwnMark('cy', 9);

function address(roster: string, theirs: readonly Adjustment[], mine: readonly Adjustment[] = []) {
  return createAddresser(createFakeTeams(roster, ['ada.zip']), [mine, theirs])(theirs);
}

describe("a colleague's mark for a team", () => {
  const listIds = (rows: readonly Adjustment[]) => rows.map(({ learner }) => learner).join(' ');

  it('is unchanged if we have the same teams, as is a mark for one student', () => {
    expect(address('Red: ada ben, cy', [...mark, cysOwn])).toEqual([...mark, cysOwn]);
  });

  it('goes to those who have the work in my class, and forgets a member who has left', () => {
    const team = { name: 'Red', members: ['ada'] };
    expect(address(moved, mark)).toEqual([
      { ...mark[0], team },
      { ...mark[0], team, learner: 'cy' },
    ]);
  });

  it('stays with its members if no one in my class has the work', () => {
    const lost = createTeamMark('Red: ada ben', 7, ['gone.zip']);
    expect(address(moved, lost)).toEqual(lost);
  });

  const forCysTeam = createTeamMark('Blue: cy', 5, ['cy.zip']);

  it.each<[string, Adjustment[], string]>([
    ["doesn't replace a newcomer's own points", [cysOwn], 'ada'],
    ["replaces a member's own points", [createOwnMark('ada', 9)], 'ada cy'],
    ['ignores her points for another exercise', [{ ...cysOwn, exercise: 'etcd/lease' }], 'ada cy'],
    ["ignores own points that her old team's replaced", [cysOwn, ...forCysTeam], 'ada cy'],
    [
      "respects them if her team's were for a test group",
      [cysOwn, { ...forCysTeam[0]!, group: 'a' }],
      'ada',
    ],
  ])('%s', (_, mine, expected) => {
    expect(listIds(address(moved, mark, mine))).toBe(expected);
  });

  it("doesn't replace a newcomer's own extension, even if her old team got one later", () => {
    const base = {
      table: 'extensions',
      extension: { days: 2 },
      text: '2d',
      reason: '',
      atMs: 0,
    } as const;
    const toExtension = ({ learner, team, entries }: (typeof mark)[number]): Adjustment => ({
      ...base,
      learner,
      team,
      entries,
    });
    const mine = [cysOwn, ...forCysTeam].map(toExtension);
    expect(listIds(address(moved, mark.map(toExtension), mine))).toBe('ada');
  });

  it.each([
    [createTeamMark('Red: zoe', 7, ['gone.zip', 'ada.zip'])[0]!, true],
    [createTeamMark('Red: zoe', 7, ['gone.zip'])[0]!, false],
    [{ ...createOwnMark('zoe', 7), entries: ['ada.zip'] }, false],
  ])(
    "outlives a student who isn't in my class only if someone has the team's work (%#)",
    (row, expected) => {
      expect(hasHolders(row, createFakeTeams(moved, ['ada.zip']))).toBe(expected);
    },
  );
});

describe('a settled conflict', () => {
  const teams = createFakeTeams('Red: ada ben', ['ada.zip', 'ben.zip']);
  const toEntry = (row: Adjustment) => ({ subject: row.learner, row }) as Entry;
  const winner = toEntry(mark[0]!);
  const loser = toEntry(createTeamMark('Red: ada ben', 5, ['ben.zip'])[0]!);
  const own = toEntry(createOwnMark('ada', 9));

  it("between two of a team's marks makes the winner count for all its uploads", () => {
    const merged = [loser, winner, toEntry(mark[1]!)];
    const restated = restateTeamWinners(merged, [{ mine: [winner], theirs: [loser] }], teams);
    expect(restated.map(({ row }) => row)).toMatchObject([
      { learner: 'ada', points: 7, entries: ['ada.zip', 'ben.zip', '/team/Red'] },
    ]);
  });

  it("with a student's own mark leaves the team's with its upload", () => {
    expect(restateTeamWinners([winner], [{ mine: [winner], theirs: [own] }], teams)).toEqual([]);
  });

  it("keeps a team's losing mark from following any work", () => {
    expect(detach(loser).row).toEqual({ ...loser.row, entries: [] });
    expect(detach(own)).toEqual(own);
  });
});
