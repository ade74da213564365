import { expect, it } from 'vitest';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import type { Authorship } from '../authorship.ts';
import { listCurrentChanges } from '../current-changes.ts';
import type { StoredLearner } from '../parse-rows.ts';
import { convertChanges } from './convert-changes.ts';
import type { FormerRow } from './former-changes.ts';
import { FormerTeams } from './former-teams.ts';
import { isRemoval } from './keep-standing.ts';

const rules = { dueMs: 0, timeZone: 'UTC', late: { percentPerDay: 10 } } as GradingRules;
const red = { name: 'red', members: ['ada', 'ben'] };

/** Without `entries`, it's a row from 0.11.0. */
function grant(learner: string, days: number, fields: Partial<FormerRow> = {}): FormerRow {
  const extension = { extension: { days }, text: `${days}d`, reason: '' };
  const change = { table: 'extensions', atMs: days, learner, ...extension } as const;
  return { change, team: red, entries: null, ...fields };
}

/** Lists the extensions that reach each student, with the upload that carries them. */
function convert(stored: readonly FormerRow[], roster: Record<string, string>) {
  const learners = Object.entries(roster).map(
    ([id, group]) => ({ id, group, entry: null, extension: null }) as StoredLearner,
  );
  const records: Authorship[] = [];
  const former = { teams: new FormerTeams(learners, new Map()), learners, rules };
  const rows = convertChanges(stored, former, { records, byEntry: new Map() });
  const log = rows.map(({ change }) => change);
  const reached = listCurrentChanges(log, records).flatMap((row) => {
    if (row.table !== 'extensions' || isRemoval(row)) return [];
    const upload = records.find(({ id }) => id === row.uploadId);
    return `${row.learner} ${row.text} ${upload?.isDisputed ? 'asked' : (upload?.team ?? 'own')}`;
  });
  return { log, reached };
}

it.each([
  ['nothing has changed', { ada: 'red', ben: 'red' }, 'red'],
  ['the team has a new member', { ada: 'red', ben: 'red', cy: 'red' }, 'red'],
  ['her teammate has moved on', { ada: 'red', ben: 'blue' }, 'red'],
  ['the team has a new name', { ada: 'blue', ben: 'blue' }, 'blue'],
  ['she works alone', { ada: '', ben: 'red' }, 'asked'],
  ['she has joined another team', { ada: 'blue', ben: 'red', cy: 'blue' }, 'asked'],
  ['her new team has the old name', { ada: 'red', ben: 'blue', cy: 'red' }, 'asked'],
  ['others have taken over the name', { ada: 'blue', ben: 'blue', cy: 'red' }, 'asked'],
])("decides what an older release's adjustment follows if %s", (_, roster, carrier) => {
  expect(convert([grant('ada', 2)], roster).reached).toEqual([`ada 2d ${carrier}`]);
});

it("gives a later member the team's extension only if 0.12.0 did", () => {
  const roster = { ada: 'red', ben: 'red', cy: 'red' };
  const list = (entries: string[] | null) =>
    convert([grant('ada', 2, { entries }), grant('ben', 2, { entries })], roster).reached;
  expect(list(null)).toEqual(['ada 2d red', 'ben 2d red']);
  expect(list(['/team/red'])).toEqual(['ada 2d red', 'ben 2d red', 'cy 2d red']);
});

it("keeps a longer extension cut short where a team's had replaced it", () => {
  const stored = [grant('ada', 5, { team: null }), grant('ada', 2), grant('ben', 2)];
  expect(convert(stored, { ada: 'red', ben: 'red' }).reached).toContain('ada 2d own');
});

it('keeps the extension of a team that is gone in the log, where it no longer counts', () => {
  const own = grant('ada', 1, { team: null, entries: [] });
  const stored = [own, grant('ada', 2, { entries: ['/team/red'] })];
  const { log, reached } = convert(stored, { ada: '' });
  expect(log).toContainEqual(expect.objectContaining({ learner: 'ada', text: '2d', atMs: 2 }));
  expect(reached).toEqual(['ada 1d own']);
});
