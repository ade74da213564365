import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { labelEntries } from '../../uploads/unpacking/downloads/label-entries.ts';
import type { SubmissionEntry } from '../../uploads/unpacking/entry.ts';
import { groupSubmissions } from '../../uploads/unpacking/submission.ts';
import { matchLearners } from './match-learners.ts';

/**
 * Returns, for each entry, the ids of the students it's assigned to. `rows` are `id,name,login`.
 */
function assign(
  stems: readonly string[],
  rows: readonly string[],
  title = 'Week 12: Stores',
): string[] {
  const entries = stems.map(
    (stem): SubmissionEntry => ({
      name: `${stem}.zip`,
      stem,
      path: stem,
      kind: 'zip',
      modifiedMs: 0,
    }),
  );
  const learners = matchLearners(
    groupSubmissions(labelEntries(entries, { dir: '/nowhere', timeZone: null })),
    parseRoster(['id,name,login', ...rows].join('\n'), 'roster.csv'),
    title,
  ).filter(({ inRoster }) => inRoster);
  return entries.map(({ name }) =>
    learners
      .filter(({ submissions }) => submissions.some(({ names }) => names.includes(name)))
      .map(({ person }) => person.id)
      .join(),
  );
}

const rows = [
  '20261219,Ada Abel,stores',
  '12,Ann Lee,final',
  '88123,Mary Ann Lee,test',
  '1001,张三,zs',
  '1002,张三丰,zsf',
  '1003,Ben Brandt,mary',
];

it.each<[string, Record<string, string>]>([
  [
    'an id that is the date',
    { '20261219 Ben Brandt': '1003', '20261219 Ann Lee': '12', '20261219 x7': '' },
  ],
  ['an id that is the date of one entry', { export_20261219: '', export_20261218: '' }],
  ['an id that is the date of the only entry', { export_20261219: '' }],
  ['an id that is the week', { 'week 12 Ben Brandt': '1003', 'sheet-12': '' }],
  [
    'an id that is also an upload number',
    { 'upload-88122': '', 'upload-88123': '', 'upload-88124': '' },
  ],
  ['an upload number next to a name', { 'Ben Brandt 88123': '', 'Ann Lee 88124': '12' }],
  ['a login in the title', { 'stores - Ben Brandt': '1003', 'hand-in-stores': '' }],
  [
    'a login that is a word',
    { 'hand-in test': '', 'hand-in final': '', 'Ben Brandt final': '1003' },
  ],
  ['a login that is a first name', { week1_mary: '', week1_zsf: '1002' }],
  ['one name inside another', { 'hw - Mary Ann Lee': '88123', 'hw - Ann Lee': '12' }],
  [
    'a name inside an unknown name',
    { 'hw - Jo Ann Lee': '', 'hw - Ben Brandt-Ott': '', hw_Ada_Abel_Roy: '' },
  ],
  ['names without spaces', { '作业-张三': '1001', '1002张三丰': '1002', '作业-张三强': '' }],
  ['two students', { 'Ada Abel & Ben Brandt': '', '1001-张三丰': '' }],
])('never assigns work to the wrong student: %s', (_, expected) => {
  expect(assign(Object.keys(expected), rows)).toEqual(Object.values(expected));
});

it("assigns nothing when a name and login could be another student's name", () => {
  for (const stem of ['hw_Ann Lee_ott', 'ott_Ann Lee'])
    expect(assign([stem], ['1,Ann Lee,ott', '2,Ann Lee-Ott,alo'])).toEqual(['']);
});

it("doesn't mistake an unknown name and login for a student's longer name", () => {
  const stems = ['hw_Ann Lee_ott', 'hw_Ada Abel_aabel', 'hw_Ben Brandt_bb'];
  const enrolled = ['1,Ann Lee-Ott,alo', '2,Ada Abel,aabel', '3,Ben Brandt,bb'];
  expect(assign(stems, enrolled)).toEqual(['', '2', '3']);
});

const schoolRows = [
  '2026,Ann Lee,ott',
  '2027,Paul Abel,paula',
  '2028,Ben Brandt,bb',
  '20261218,Li Na,ln1',
  '20261219,Lina Roy,jan',
];

it.each([
  'Ann Lee-Ott',
  'Ann Lee-Ott_7_assignsubmission_file',
  'hw_Ann_Lee_Ott',
  'Ott, Ann Lee',
  'Ott,_Ann_Lee',
  'Ann Lee–Smith',
  'J. Ann Lee',
  'Ann Lee-Smith 2026-12-19',
  'Lina Roy-Smith 20261219',
  'Lina Roy-Smith_Jan 5',
  'Paula Abel',
  'Lina',
  'hw_lina',
])("doesn't match the unknown name %s to anyone on the roster", (stem) => {
  expect(assign([stem], schoolRows)).toEqual(['']);
  expect(assign([stem, 'hw - Ben Brandt', 'hw - Li Na'], schoolRows)).toEqual([
    '',
    '2028',
    '20261218',
  ]);
});

it.each<[string, Record<string, string>]>([
  ['a login in brackets', { 'Ann Lee (ott)': '2026' }],
  ['a name and an id like a date', { 'Lina Roy 20261219': '20261219' }],
  ['logins after names', { 'Ann Lee-ott': '2026', 'Ben Brandt-bb': '2028' }],
  ['logins before names', { ott_Ann_Lee_try: '2026', bb_Ben_Brandt_mine: '2028' }],
  [
    'an unknown name with a login',
    { 'Ann Lee-Ott-xy1': '', 'Ben Brandt-bb': '2028', 'Li Na-ln1': '20261218' },
  ],
  [
    'an unknown name without a login',
    { 'Ann Lee-Ott': '', 'Ben Brandt (bb)': '2028', 'Li Na (ln1)': '20261218' },
  ],
  ['family names first', { 'Smith_Ann Lee': '', hw_Brandt_Ben: '2028', hw_Roy_Lina: '20261219' }],
  ['a year among ids', { 'hw 2026-12-19': '', 'hw 2027': '2027', 'hw 2028': '2028' }],
  ['dates that are also ids', { export_20261218: '', export_20261219: '' }],
])('interprets a word or number by comparing it with the other entries: %s', (_, expected) => {
  expect(assign(Object.keys(expected), schoolRows)).toEqual(Object.values(expected));
});

const names = [
  'Ann Lee',
  'Mary Ann Lee',
  'Ann Lee-Ott',
  'Max Week',
  'Ben Max',
  '张三',
  '张三丰',
  '三丰',
];
const ids = ['1', '12', '2026', '1219', '20261219', '88123', '88124', 's486001', '10254700431'];
const logins = [
  'max',
  'ann',
  'week',
  'stores',
  'final',
  'in',
  'lee',
  'zs1',
  'brandt',
  'ott',
  'mary',
];
const noiseWords = [
  'hand-in',
  'week-12',
  'Stores',
  '20261219',
  '2026-12-19',
  '1219',
  '88123',
  'final',
];
const shuffled = (items: string[]) => fc.shuffledSubarray(items, { minLength: names.length });

const classes = fc.record({
  names: shuffled(names),
  ids: shuffled(ids),
  logins: shuffled(logins),
  enrolled: fc.integer({ min: 2, max: names.length }),
  submitters: fc.subarray([...names.keys()], { minLength: 3 }),
  clues: fc.shuffledSubarray(['names', 'ids', 'logins'] as const, { minLength: 1 }),
  before: fc.subarray(noiseWords, { maxLength: 2 }),
  after: fc.subarray(noiseWords, { maxLength: 2 }),
  gap: fc.constantFrom('_', '-', ' - ', ' ', '.', '+'),
});

type GeneratedClass = typeof classes extends fc.Arbitrary<infer Value> ? Value : never;

/**
 * An unenrolled person's name and login can spell a student's full name, and a few entries aren't
 * enough to tell them apart.
 */
function spellsAnotherName(generated: GeneratedClass, index: number): boolean {
  const isUnenrolled = index >= generated.enrolled;
  return (
    isUnenrolled &&
    generated.names[index] === 'Ann Lee' &&
    ['ott', 'mary'].includes(generated.logins[index]!)
  );
}

it('never assigns work to the wrong student, for any class and naming scheme', async () => {
  let assignedCount = 0;
  await fc.assert(
    fc.property(classes, (generated) => {
      const { enrolled, submitters, clues, before, after, gap } = generated;
      const roster = generated.names.map(
        (name, index) => `${generated.ids[index]},${name},${generated.logins[index]}`,
      );
      const stems = submitters.map((index) =>
        [...before, ...clues.map((clue) => generated[clue][index]), ...after].join(gap),
      );
      const assigned = assign(stems, roster.slice(0, enrolled));
      assignedCount += assigned.filter(Boolean).length;
      const misassigned = stems.filter(
        (_, index) =>
          assigned[index] &&
          assigned[index] !== generated.ids[submitters[index]!] &&
          !spellsAnotherName(generated, submitters[index]!),
      );
      expect(misassigned).toEqual([]);
    }),
    { seed: 1, numRuns: 500 },
  );
  expect(assignedCount).toBeGreaterThan(500);
});
