import { expect, it } from 'vitest';
import type { Adjustment } from './adjustments.ts';
import type { Authorship } from './authorship.ts';
import { listCurrentChanges } from './current-changes.ts';
import { hashRow } from './hash-row.ts';

type Row = Adjustment<'overrides'>;

const uploads = [
  { id: 'first', authors: ['ada', 'ben'] },
  { id: 'second', authors: ['ben', 'cy'] },
] as unknown as Authorship[];

function createRow(target: string, points: number | null, ...replaced: Row[]): Row {
  const isStudent = ['ada', 'ben', 'cy'].includes(target);
  return {
    ...(isStudent ? { learner: target } : { learner: '', uploadId: target }),
    table: 'overrides',
    exercise: 'etcd/watch',
    points,
    replaces: replaced.map(hashRow),
    reason: '',
    atMs: 0,
  };
}

const first = createRow('first', 7);
const bensOwn = createRow('ben', 3);
const adasOwn = createRow('ada', 9);

it.each<[string, Row[], string]>([
  ["an upload's row for each author", [first], 'ada 7, ben 7'],
  ['nothing for an unknown upload', [createRow('unknown', 7)], ''],
  ['only the last row for an upload', [first, createRow('first', 8)], 'ada 8, ben 8'],
  ['a removal', [bensOwn, createRow('ben', null)], 'ben null'],
  ['rows for other test groups', [bensOwn, { ...bensOwn, group: 'a' }], 'ben 3, ben 3'],
  ["rows that don't replace each other", [bensOwn, first], 'ben 3, ada 7, ben 7'],
  ['no replaced row', [bensOwn, createRow('first', 7, bensOwn)], 'ada 7, ben 7'],
  [
    'a replaced row for an author whom the newer one misses',
    [first, createRow('second', 5, first)],
    'ada 7, ben 5, cy 5',
  ],
  [
    "an own row that another team's has no say about",
    [adasOwn, createRow('second', 5, adasOwn)],
    'ada 9, ben 5, cy 5',
  ],
  ['an exemption', [first, createRow('ben', null, first)], 'ada 7, ben null'],
])('returns %s', (_, log, expected) => {
  const rows = listCurrentChanges(log, uploads);
  expect(rows.map(({ learner, points }) => `${learner} ${points}`).join(', ')).toBe(expected);
});

it('still recognizes a replaced row after its student has a corrected id', () => {
  const log = [{ ...bensOwn, learner: 'b2' }, createRow('first', 7, bensOwn)];
  const rows = listCurrentChanges(log, [{ ...uploads[0]!, authors: ['b2'] }]);
  expect(rows).toMatchObject([{ learner: 'b2', points: 7 }]);
});
