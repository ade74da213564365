import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseRoster } from '../assignment/roster.ts';
import { labelEntries } from '../intake/downloads/label-entries.ts';
import type { ClassEntry } from '../intake/entry.ts';
import { groupHandIns } from '../intake/hand-in.ts';
import { seatLearners } from './seat-learners.ts';

/** For each entry the ids of the learners who get it. `rows` have id, name and login. */
function give(
  stems: readonly string[],
  rows: readonly string[],
  title = 'Week 12: Stores',
): string[] {
  const entries = stems.map(
    (stem): ClassEntry => ({ name: `${stem}.zip`, stem, path: stem, kind: 'zip', modifiedMs: 0 }),
  );
  const seats = seatLearners(
    groupHandIns(labelEntries(entries, { dir: '/nowhere', timeZone: null })),
    parseRoster(['id,name,login', ...rows].join('\n'), 'roster.csv'),
    title,
  ).filter(({ inRoster }) => inRoster);
  return entries.map(({ name }) =>
    seats
      .filter(({ handIns }) => handIns.some(({ names }) => names.includes(name)))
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
    "an id that is a system's number",
    { 'upload-88122': '', 'upload-88123': '', 'upload-88124': '' },
  ],
  ["a system's number beside a name", { 'Ben Brandt 88123': '', 'Ann Lee 88124': '12' }],
  ['a login in the title', { 'stores - Ben Brandt': '1003', 'hand-in-stores': '' }],
  [
    'a login that is a word',
    { 'hand-in test': '', 'hand-in final': '', 'Ben Brandt final': '1003' },
  ],
  ['a login that is a first name', { week1_mary: '', week1_zsf: '1002' }],
  ['one name inside another', { 'hw - Mary Ann Lee': '88123', 'hw - Ann Lee': '12' }],
  [
    "a name inside a stranger's",
    { 'hw - Jo Ann Lee': '', 'hw - Ben Brandt-Ott': '', hw_Ada_Abel_Roy: '' },
  ],
  ['names without spaces', { '作业-张三': '1001', '1002张三丰': '1002', '作业-张三强': '' }],
  ['two learners', { 'Ada Abel & Ben Brandt': '', '1001-张三丰': '' }],
])("nobody gets another one's work: %s", (_, expected) => {
  expect(give(Object.keys(expected), rows)).toEqual(Object.values(expected));
});

it('a name and a login that read as the name of another learner are asked about', () => {
  for (const stem of ['hw_Ann Lee_ott', 'ott_Ann Lee'])
    expect(give([stem], ['1,Ann Lee,ott', '2,Ann Lee-Ott,alo'])).toEqual(['']);
});

it("a stranger's name and login are not the longer name of a learner", () => {
  const stems = ['hw_Ann Lee_ott', 'hw_Ada Abel_aabel', 'hw_Ben Brandt_bb'];
  const enrolled = ['1,Ann Lee-Ott,alo', '2,Ada Abel,aabel', '3,Ben Brandt,bb'];
  expect(give(stems, enrolled)).toEqual(['', '2', '3']);
});

const school = [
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
])('the stranger %s is nobody of the roster', (stem) => {
  expect(give([stem], school)).toEqual(['']);
  expect(give([stem, 'hw - Ben Brandt', 'hw - Li Na'], school)).toEqual(['', '2028', '20261218']);
});

it.each<[string, Record<string, string>]>([
  ['a login in brackets', { 'Ann Lee (ott)': '2026' }],
  ['a name and an id like a date', { 'Lina Roy 20261219': '20261219' }],
  ['logins behind names', { 'Ann Lee-ott': '2026', 'Ben Brandt-bb': '2028' }],
  ['logins before names', { ott_Ann_Lee_try: '2026', bb_Ben_Brandt_mine: '2028' }],
  [
    'a stranger with a login',
    { 'Ann Lee-Ott-xy1': '', 'Ben Brandt-bb': '2028', 'Li Na-ln1': '20261218' },
  ],
  [
    'a stranger without a login',
    { 'Ann Lee-Ott': '', 'Ben Brandt (bb)': '2028', 'Li Na (ln1)': '20261218' },
  ],
  ['family names first', { 'Smith_Ann Lee': '', hw_Brandt_Ben: '2028', hw_Roy_Lina: '20261219' }],
  ['a year among ids', { 'hw 2026-12-19': '', 'hw 2027': '2027', 'hw 2028': '2028' }],
  ['days that are ids', { export_20261218: '', export_20261219: '' }],
])('the other entries tell what a word or a number means: %s', (_, expected) => {
  expect(give(Object.keys(expected), school)).toEqual(Object.values(expected));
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
const noises = ['hand-in', 'week-12', 'Stores', '20261219', '2026-12-19', '1219', '88123', 'final'];
const shuffled = (items: string[]) => fc.shuffledSubarray(items, { minLength: names.length });

const classes = fc.record({
  names: shuffled(names),
  ids: shuffled(ids),
  logins: shuffled(logins),
  enrolled: fc.integer({ min: 2, max: names.length }),
  handedIn: fc.subarray([...names.keys()], { minLength: 3 }),
  clues: fc.shuffledSubarray(['names', 'ids', 'logins'] as const, { minLength: 1 }),
  before: fc.subarray(noises, { maxLength: 2 }),
  after: fc.subarray(noises, { maxLength: 2 }),
  gap: fc.constantFrom('_', '-', ' - ', ' ', '.', '+'),
});

type MadeClass = typeof classes extends fc.Arbitrary<infer Made> ? Made : never;

/** If a stranger's name and login are just a learner's whole name, a few entries cannot tell. */
function spellsAnother(made: MadeClass, at: number): boolean {
  const isStranger = at >= made.enrolled;
  return isStranger && made.names[at] === 'Ann Lee' && ['ott', 'mary'].includes(made.logins[at]!);
}

it("nobody gets another one's work, in any class and with any shape of names", () => {
  let given = 0;
  fc.assert(
    fc.property(classes, (made) => {
      const { enrolled, handedIn, clues, before, after, gap } = made;
      const roster = made.names.map((name, at) => `${made.ids[at]},${name},${made.logins[at]}`);
      const stems = handedIn.map((at) =>
        [...before, ...clues.map((clue) => made[clue][at]), ...after].join(gap),
      );
      const found = give(stems, roster.slice(0, enrolled));
      given += found.filter(Boolean).length;
      const wrong = stems.filter(
        (_, at) =>
          found[at] && found[at] !== made.ids[handedIn[at]!] && !spellsAnother(made, handedIn[at]!),
      );
      expect(wrong).toEqual([]);
    }),
    { seed: 1, numRuns: 500 },
  );
  expect(given).toBeGreaterThan(500);
});
