import { describe, expect, it } from 'vitest';
import { fillTable } from './fill-table.ts';
import type { TableFile } from './table-file.ts';
import {
  createFakeGradebook,
  createFakeTableFile,
  type FakeLearner,
} from './testing/fake-gradebook.ts';

const ann = { id: '00123', name: 'Ann Lee', logins: ['alee', 'ann@x.org'], percent: 75 };
const ben = { id: '00124', name: 'Ben Ott', logins: ['bott'], percent: 100 };

/** Fills a table. `§` marks the cell that should receive Ann's grade. */
async function fill(
  text: string,
  learners: readonly FakeLearner[] = [ann],
  options: Partial<TableFile> = {},
) {
  const file = createFakeTableFile(learners, text.replace('§', ''), options);
  const { data, remarks, complete } = await fillTable(createFakeGradebook(learners), file);
  return { text: Buffer.from(data).toString(), messages: remarks.join('\n'), complete };
}

describe('writes the grade and preserves every other byte', () => {
  it.each([
    [
      'a title above the header',
      'Week 1\n\nMatrikelnr.;Name;Week 1\r\n123;LEE Ann;§\r\n',
      '7,5',
      10,
    ],
    ['unknown headers', 'Course,Week 1\nNo.,Cand.,Week 01 /20\n1,="00123",§', '15', 20],
    ['names in two unknown columns', 'Week 1 (max. 5),Fam.,Giv.\n§,Lee,Ann', '3.75', 5],
    ['name and login in one cell', 'Who,Week 1 (%)\n"Lee, A. (alee)",§', '75', 100],
    ['a row of points', 'id,week-1 (98)\nPoints possible,40\nalee,§', '30', 40],
    ['a date in the header', 'id,Week 1 (due 30/11)\nalee,§', '7.5', 10],
    ['points with a unit', 'id,name,Week 1\nHW,Maximum Points,20 pts\nalee,,§', '15', 20],
    ['a column of points', 'id,Week 1,Out of\nalee,§,50', '37.5', 50],
    ['decimal points', 'id;Week 1;Week 2\nalee;§;1.5', '7.5', 10],
    ['percent signs', 'id,Week 1\nalee,§\nzed,20.00 %', '75 %', 100],
    ['weeks with similar numbers', 'id,Week 10,Week 1 (4),Week 1.1\nalee,,§,', '3', 4],
    [
      'Brightspace',
      'OrgDefinedId,Username,Week 1 Points Grade <Numeric MaxPoints:20 Weight:5>,End-of-Line Indicator\n#00123,#alee,§,#',
      '15',
      20,
    ],
    [
      'Blackboard',
      'Last Name\tFirst Name\tUsername\tWeek 1 [Total Pts: 50 Score] |4711\nLee\tAnn\talee\t§',
      '37.5',
      50,
    ],
    [
      "Moodle's gradebook",
      'First name,Last name,Email address,Assignment: Week 1 (Real),Course total (Real)\nAnn,Lee,ann@x.org,§,-',
      '7.5',
      10,
    ],
    ['Gradescope', 'Name,SID,Week 1,Week 1 - Max Points\nAnn Lee,123,§,8.0', '6', 8],
  ])('%s', async (_, table, grade, outOf) => {
    expect(await fill(table)).toEqual({
      text: table.replace('§', grade),
      messages: expect.stringContaining(`out of ${outOf},`),
      complete: true,
    });
  });
});

it('uses the column and scale that the teacher specifies', async () => {
  const { text } = await fill('id,Lab (20),Lab (20)\nalee,,', [ann], { column: 'C', outOf: 2 });
  expect(text).toBe('id,Lab (20),Lab (20)\nalee,,1.5');
});

it('writes EX for an excused student in a Canvas gradebook', async () => {
  const table = 'Student,ID,SIS Login ID,Section,Week 1 (9)\nPoints Possible,,,,5\nAnn,1,alee,,';
  expect((await fill(table, [{ ...ann, excused: true }])).text).toBe(`${table}EX`);
});

it('reports the grades it replaced and the rows it left unchanged', async () => {
  const table = 'id,Week 1\nalee,4\nbott,-\ncem,2\ndan,3\nzed,1\nAverage,2.5';
  const cem = { id: 'cem', percent: 0, excused: true };
  const dan = { id: 'dan', percent: null };
  const { text, messages, complete } = await fill(table, [ann, ben, cem, dan]);
  expect(text).toBe(table.replace(',4', ',7.5').replace('-', '10'));
  expect(messages).toMatch(
    /4 is now 7\.5\nExcused.*\n {2}cem\nNot in the class.*: zed\.\nLeft out.*: dan/,
  );
  expect(complete).toBe(false);
});

describe('skips and reports a grade', () => {
  it.each([
    ['the student has no row', '', /Not in the table/],
    ['the student has two rows', '123,Ann Lee,\n123,Ann Lee,', /several rows/],
    ['the name matches but the id differs', '999,Ann Lee,', /identify their row/],
    ['the id matches but the name differs', '123,Zed Quist,', /identify their row/],
    ['only a longer name matches', ',Mary Ann Lee,', /Not in the table/],
    ['the cell has a formula', '123,Ann Lee,=A1', /formula/],
    ['the cell has text', '123,Ann Lee,ill', /has "ill"/],
  ])('when %s', async (_, rows, reason) => {
    const table = `id,name,Week 1\n124,Ben Ott,10\n${rows}`;
    const { text, messages, complete } = await fill(table, [ann, ben]);
    expect({ text, complete }).toEqual({ text: table, complete: false });
    expect(messages).toMatch(reason);
    expect(messages).toContain('Ann Lee (00123) gets 7.5');
  });

  it('when two students share a name, unless their sections differ', async () => {
    const sameName = [
      { ...ann, section: 'A' },
      { ...ben, name: 'Ann Lee', section: 'B' },
    ];
    const table = 'name,section,Week 1\nAnn Lee,,\nAnn Lee,,';
    expect(await fill(table, sameName)).toMatchObject({ text: table, complete: false });
    const { text } = await fill('name,section,Week 1\nAnn Lee,B,\nAnn Lee,A,', sameName);
    expect(text).toBe('name,section,Week 1\nAnn Lee,B,10\nAnn Lee,A,7.5');
  });
});

it.each([
  [
    'no matching column',
    'id,Week 11\nalee,',
    /no column "Week 1".*\n {2}A {2}id\n {2}B {2}Week 11/,
  ],
  ['two matching columns', 'id,Quiz: Week 1,Lab: Week 1\nalee,,', /2 columns for "Week 1"/],
  [
    'conflicting scales',
    'id,Week 1 /20\nPoints,30\nalee,',
    /20 according to its name, but 30 according to the row/,
  ],
  ['a scale that is a formula', 'id,Week 1\nPoints,=4*5\nalee,', /Line 2 may specify it/],
  ['an unlabeled number below the header', 'id,Week 1\n,5\nalee,', /Line 2 may specify it/],
  ['a weight in the header', 'id,Week 1 (15%)\nalee,', /scale .* unclear/],
  ['letter grades', 'id,Week 1 [Total Pts: 20 Letter] |7\nalee,', /scale .* unclear/],
  ['existing grades above the maximum', 'id,Week 1\nalee,\nzed,85', /Line 3 has 85/],
  ['students from another class', 'id,Week 1\nzed,', /No student from this class/],
])('rejects a table with %s', async (_, table, message) => {
  await expect(fill(table)).rejects.toThrow(message);
});
