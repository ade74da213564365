import { describe, expect, it } from 'vitest';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import { labelEntries } from '../intake/downloads/label-entries.ts';
import { groupSubmissions } from '../intake/submission.ts';
import { createFakeRoster, type FakeUpload, parseTeams } from '../testing/fake-teams.ts';
import type { KnownUploads } from './class-submissions.ts';
import { shareUploads } from './share-uploads.ts';

const listIds = (students: readonly RosterLearner[]): string =>
  students.map(({ id }) => id).join(' ');

/** Returns what a run with this roster stores. */
function createHistory(roster: string, uploads: readonly FakeUpload[]): KnownUploads[] {
  const students = parseTeams(roster);
  const shared = shareUploads(students, uploads);
  return students.map(({ id, group }) => ({ version: 1, id, group, uploads: shared.get(id)! }));
}

it.each([
  ['nothing has changed', 'Red: ada ben, Blue: cy', 'ada ben'],
  ['it has a new name and a new member', 'Pink: ada ben cy', 'ada ben cy'],
  ['another team has taken its name', 'Pink: ada ben, Red: cy', 'ada ben'],
  ['a member has dropped the class', 'Pink: ben, Blue: cy', 'ben'],
  ['its members now have no team', 'ada ben cy', 'ada ben'],
  ['its members have left it to others', 'ada ben, Red: cy', 'cy'],
  ['its members have joined another team', 'Blue: ada ben cy, Red: dee', 'dee'],
  ['it has split', 'Pink: ada, Red: ben', 'ben'],
  ['it has split, and its name is gone', 'Pink: ada, Blue: ben', ''],
  ['all its members have dropped the class', 'Red: cy, dee', 'cy'],
])('finds who stands for team Red of Ada and Ben if %s', (_, roster, expected) => {
  expect(listIds(listSuccessors(parseTeam('Red: ada ben'), createFakeRoster(roster)))).toBe(
    expected,
  );
});

it("doesn't take everyone without a team for a former team without a name", () => {
  expect(listIds(listSuccessors(parseTeam('ada ben'), createFakeRoster('ben cy')))).toBe('ben');
});

describe('the team that a stored upload belongs to', () => {
  const findTeam = (history: readonly KnownUploads[]) =>
    findFormerTeam(history, ({ name }) => name === 'ada+ben.zip');

  it.each([
    ['Red: ada ben, Blue: cy', 'Red: ada ben'],
    ['Red: ben, Blue: cy', 'Red: ben'],
    ['ada ben cy', 'ada ben'],
    ['ben cy', undefined],
    ['cy', undefined],
  ])('with the roster "%s" is %s', (roster, team) => {
    const history = createHistory(roster, ['ada+ben.zip', 'cy.zip']);
    expect(findTeam(history)).toEqual(team && parseTeam(team));
  });

  it("doesn't include a student who had already dropped the class", () => {
    const [ada, ben] = createHistory('Red: ada ben', ['ada+ben.zip']);
    expect(findTeam([{ ...ada!, group: undefined }, ben!])).toEqual(parseTeam('Red: ben'));
  });

  it.each([
    ['has a new member', 'Red: ben cy', 'Red: ben cy'],
    ['has a new name', 'Pink: ben', 'Pink: ben'],
    ['has joined another team', 'Blue: ben cy', 'Red: ada ben'],
    ['is dissolved', 'ben', 'Red: ada ben'],
  ])('is remembered if it %s after the uploader has left', (_, roster, team) => {
    const upload = { name: 'ada+ben.zip', formerTeam: parseTeam('Red: ada ben') };
    expect(findTeam(createHistory(roster, [upload]))).toEqual(parseTeam(team));
  });
});

describe('an entry whose name no longer matches anyone', () => {
  const before = 'Red: ada ben cem, Blue: dee';

  /** Lists the students on the roster who get the entry at this path. */
  function listOwners(path: string, roster: string, history: readonly KnownUploads[]): string {
    const name = path.split('/').at(-1)!;
    const entry = { name, stem: name, path, kind: 'folder', modifiedMs: 0 } as const;
    const other = { ...entry, name: 'dee', stem: 'dee', path: '/in/dee' };
    const labels = labelEntries([entry, other], { dir: '/in', timeZone: null });
    const students = createFakeRoster(roster);
    const owners = matchWithFormerOwners(groupSubmissions(labels), students, '', history).filter(
      ({ inRoster, submissions }) => inRoster && submissions.some(({ names }) => names[0] === name),
    );
    return listIds(owners.map(({ person }) => person));
  }

  it.each([
    ['its uploader drops the class', '/in/ada', 'Red: ben cem, Blue: dee', 'ben cem'],
    ['the team is renamed', '/in/Red', 'Pink: ada ben cem, Blue: dee', 'ada ben cem'],
    ['one member is left, without a team', '/in/ada', 'ben dee', 'ben'],
    ['several are left, without a team', '/in/ada', 'ben cem dee', ''],
    ["several are left, in the team's folder", '/in/Red/ada', 'ben cem dee', 'ben'],
    ['the whole team drops the class', '/in/ada', 'Blue: dee', ''],
    ['it was never handed in before', '/in/zoe', before, ''],
  ])('if %s', (_, path, roster, expected) => {
    const history = createHistory(before, ['ada', 'Red', 'dee']);
    expect(listOwners(path, roster, history)).toBe(expected);
  });

  it('stays with a team that had no name', () => {
    const history = createHistory('ada ben cem', ['ada+ben+cem']).map((one) => ({
      ...one,
      uploads: one.uploads.map((upload) => ({ ...upload, name: 'project' })),
    }));
    expect(listOwners('/in/project', 'ben cem dee', history)).toBe('ben');
  });

  it('goes with its uploader if she only has a new name', () => {
    const history = createHistory(before, ['ben']).map((one) => ({
      ...one,
      uploads: one.uploads.map((upload) => ({ ...upload, name: 'Old Name' })),
    }));
    expect(listOwners('/in/Old Name', 'Red: ada cem, Blue: ben dee', history)).toBe('ben dee');
  });

  it('is the only kind that a former team keeps', () => {
    const history = createHistory(before, ['Red']);
    expect(listOwners('/in/Red', 'Pink: ada ben cem, Red: dee', history)).toBe('dee');
  });
});
