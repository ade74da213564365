import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import {
  buildWorkbook,
  style,
  textCell,
  worksheet,
} from '../../inputs/tables/testing/build-workbook.ts';
import { createFakeGradebook } from '../../outputs/export/lms-table/testing/fake-gradebook.ts';
import { createNameLookup } from '../../store/known-names.ts';
import { listAtRisk } from './at-risk.ts';
import { exportTerm } from './export-term.ts';
import { linkLearners } from './link-learners.ts';
import { isMarkTable, readMarkTables } from './mark-table.ts';
import { listNotes } from './remarks.ts';
import { computeTerm, type Term, type TermRules } from './term.ts';
import { renderTermPage } from './term-page.ts';
import { keepBest } from './weighted-mean.ts';

const dir = mkdtempSync(join(tmpdir(), 'marks '));
afterAll(() => rmSync(dir, { recursive: true, force: true }));
const path = join(dir, 'oral.csv');

// Everyone scores 100% and then 60%. The last student leaves after week 1.
const names = ['Ada Abel', 'Ben Berg', 'Wei Li', 'Wei Li', 'Min Kim'];
const createWeeks = (teams: NonNullable<Options['teams']>) =>
  [100, 60].map((percent, index) => ({
    ...{
      folder: `week-${index}`,
      title: `Week ${index}`,
      weight: 1,
      namesOf: createNameLookup([]),
    },
    grades: createFakeGradebook(
      names
        .slice(0, 5 - index)
        .map((name, n) => ({ id: `10${n + 1}`, name, percent, group: teams[index]?.[n] ?? '' })),
    ),
  }));

interface Options extends Partial<TermRules> {
  readonly columns?: readonly string[];
  readonly weight?: number;
  /** Each week's team for each student. */
  readonly teams?: readonly (readonly string[])[];
}

async function termWith(
  content: string | Uint8Array,
  { columns = [''], weight, teams = [], ...rest }: Options = {},
): Promise<Term> {
  writeFileSync(path, content);
  const rules = { title: 'Term', drop: 0, absent: 'skip', ...rest } as const;
  const weeks = createWeeks(teams);
  const links = linkLearners(weeks);
  const sources = columns.map((column) => path + column);
  const weights = weight === undefined ? [] : [{ folder: sources[0]!, weight }];
  const tables = await readMarkTables(sources, weights, computeTerm(rules, weeks, links));
  return computeTerm(rules, weeks, links, tables);
}

const percents = ({ rows }: Term) => rows.slice(0, 2).map(({ marks }) => marks[0]!.percent);
const totals = ({ rows }: Term) => rows.map(({ total }) => total);

describe('a table of marks', () => {
  it.each([
    ['a maximum in the header', 'id,Interview (10)\n101,7.5\n102,0'],
    ['decimal commas', 'Name;Mark /10\nAbel, Ada;7,5\nBerg, Ben;0'],
    ['tabs in UTF-16', Buffer.from('\ufeffid\tOral (%)\r\n101\t75\r\n102\t0', 'utf16le')],
    ['fractions', 'Student,Date,Mark\nAda Abel,3/11,3/4\nBen Berg,4/11,0 out of 3'],
    ['percentages', 'First name,Last name,Mark\nAda,Abel,75%\nBen,Berg,0 %'],
    ['a title and notes', 'Orals\n\nid,Oral (4),Notes\n101,3,good\n102,0,absent\n103,,later'],
    ['statistics', 'Name,Oral (4)\nAda Abel,3\nBen Berg,0\nAverage,1.5\nMin,0\nMax,3'],
    ['a row of maximums', 'id,Exam\nPoints Possible,20\n101,15\n102,0'],
    ['full-width digits', 'id,Oral (10)\n101,７．５\n102,０％'],
    ['a column of maximums', 'id,Score,Out of\n101,15,20\n102,0,10'],
    ['marks that look like ids', 'Name,Exam /136\nAda Abel,102\nBen Berg,0'],
    ['names and ids in one column', 'Student,Oral (4)\nAda Abel,3\n102,0\n"Li, Wei (103)",1'],
    ['names in the id column', 'id,Oral (4)\n101,3\nBen Berg,0'],
    ['a name or an id in each row', 'id,Name,Oral (4)\n101,,3\n,berg,0'],
    ['first or last names', 'Student,Oral (4)\nada,3\nBerg,0'],
    ['first names under any header', 'Who,Oral (4)\nAda,3\nBen,0'],
    ['repeated rows', 'id,Oral (4)\n101,\n101,3\n101,3\n102,0\n999,'],
    [
      "Canvas's rows",
      'Student,ID,Section,Exam (77)\n,,,Manual Posting\nPoints Possible,,,20\n"Abel, Ada",101,A,15\n"Berg, Ben",102,A,0\n"Student, Test",9,A,1',
    ],
  ])('can have %s', async (_, content) => {
    expect(percents(await termWith(content))).toEqual([75, 0]);
  });

  it.each([
    ['id,Mark\n101,8', 'Line 2, 101: "8" has no maximum'],
    ['id,Mark\n101,80%\n102,8', '"8" has no maximum'],
    ['id,Exam (20%)\n101,8', 'has no maximum'],
    ['id,Exam\n101,8\nMax,8', 'has no maximum'],
    ['id,Exam (%)\n101,0.8', 'could mean 80% or 0.8%'],
    ['id,Exam (20)\n101,8/10', 'could be out of 10 or 20'],
    ['id,Exam (20)\nOut of,10\n101,8', 'could be out of 20 or 10'],
    ['id,Oral (10)\n101,11\n102,-1', /"11" isn't between 0 and 10.*\n.*"-1" isn't between/],
    ['id,Oral\n101,0/0', "isn't between"],
    ['id,Oral (10)\n101,absent', '"absent" isn\'t a mark'],
    ['id,Grade\n101,B+', '"B+" isn\'t a mark'],
    ['id,Oral\n101,10-Aug\n102,0/10', 'looks like a date'],
    ['id,Oral (10)\n101,8\n101,6', 'Line 3, 101: an earlier row has a different mark'],
    ['Name,Oral (10)\nWei Li,8', 'unclear whose row'],
    [
      'Name,Oral (10)\n101,8\nWei,8\nBen Berg,8',
      /:\n.*Line 3.*Wei Li \(103\) or Wei Li \(104\).*$/,
    ],
    ['Name,Oral (10)\nAda Abel (102),8', 'unclear whose row'],
    ['Name,Oral (10)\nAda,8\nBenn,8', 'Did you mean Ben Berg (102)?'],
    ['Name,Oral (10)\nAda,8\nMin,8', 'could be a statistic or Min Kim (105)'],
    ['id,Name,Oral (10)\n101,Ben Berg,8', 'unclear whose row'],
    ['Name,Oral (10)\nAda Abel,8\nBenn Burg,6', 'Benn Burg: no student'],
    ['First name,Last name,Oral\nMax,Roth,9\nAda,Abel,8', 'Max, Roth: no student'],
    ['id,Oral (10)\n101,8\n,6', 'Line 3: no student'],
    [
      'id,Bonus (2),Exam\n101,1,40',
      'several columns that could hold the marks: "Bonus (2)", "Exam"',
    ],
    ['Ada Abel,8/10\nBen Berg,7/10', 'no column of marks with a header'],
  ])('%j is rejected with %j', async (content, message) => {
    await expect(termWith(content)).rejects.toThrow(message);
  });

  it("isn't mistaken for an ungraded week if its name is misspelled", () => {
    const paths = ['exma.csv', 'exma.xlsx#Final', 'week-9', '.'].map((name) => join(dir, name));
    expect(paths.map(isMarkTable)).toEqual([true, true, false, false]);
  });
});

describe('a workbook of marks', () => {
  const sheet = (header: string, cell: string) =>
    worksheet([textCell('A1', 'id') + textCell('B1', header), textCell('A2', '101') + cell]);

  it('has percentages, on the sheet with the chosen column', async () => {
    const cell = `<c r="B2" ${style.percent}><v>0.57</v></c>`;
    const bytes = buildWorkbook({ A: sheet('Oral', ''), B: sheet('Exam', cell) });
    expect(percents(await termWith(bytes, { columns: ['#Exam'] }))).toEqual([57, null]);
    await expect(termWith(bytes)).rejects.toMatchObject({ fix: expect.stringContaining('#Exam') });
  });

  it.each([
    [`<c r="B2" ${style.date}><v>46609</v></c>`, 'looks like a date'],
    [`<c r="B2" ${style.struck}><v>8</v></c>`, 'B2 is struck through'],
    ['<c r="B2"><f>4+4</f></c>', 'the formula in B2 has no saved result'],
  ])('with the cell %s is rejected', async (cell, message) => {
    await expect(termWith(buildWorkbook({ A: sheet('Oral (10)', cell) }))).rejects.toThrow(message);
  });
});

describe('marks in the term', () => {
  const table = 'id,Oral (10)\n101,0\n102,EX\n103,\n105,9';

  it('count only for students who have one, and are never dropped', async () => {
    expect(totals(await termWith(table, { zeros: true }))).toEqual([53.33, 80, 80, 80, null]);
    expect(totals(await termWith(table, { drop: 1, weight: 3 }))).toEqual([
      25,
      100,
      100,
      100,
      null,
    ]);
    expect(totals(await termWith(table, { weight: 0 }))).toEqual([80, 80, 80, 80, null]);
  });

  it('affect which week is best to drop', () => {
    const light = { percent: 40, weight: 1 };
    const heavy = { percent: 60, weight: 9 };
    expect(keepBest([light, heavy], 1, [{ percent: 100, weight: 5 }])).toEqual([light]);
  });

  it('follow each correction of the table', async () => {
    const results = [];
    for (const rows of ['101,2', '101,8\n102,2', '101,\n102,5'])
      results.push(totals(await termWith(`id,Oral (10)\n${rows}`)).slice(0, 2));
    expect(results).toEqual([
      [60, 80],
      [80, 60],
      [80, 70],
    ]);
  });

  it('can come from several columns', async () => {
    const options = { columns: ['#Final', '#Oral'], weight: 2 };
    const term = await termWith('id,Oral (10),Final /50\n101,9,25\n102,,50', options);
    expect(totals(term).slice(0, 2)).toEqual([70, 90]);
  });

  it('show in every output, along with who has none', async () => {
    const term = await termWith(table);
    expect(listNotes(term).join('\n')).toMatch(
      /no mark for Wei Li \(103\), Wei Li \(104\)\..*\nExcused from oral.csv: Ben/,
    );
    expect((await exportTerm(term, 'csv')).data).toMatch(
      /oral.csv status,.*\s+101.*,0,graded,0,0\s+102.*,,excused,0,0\s+103.*,,no-mark/,
    );
    const { tables, learners } = JSON.parse(String((await exportTerm(term, 'json')).data));
    expect(tables).toEqual([{ source: path, title: 'oral.csv', column: 'Oral (10)', weight: 1 }]);
    expect(learners[2].marks).toEqual([{ source: path, status: 'no-mark', percent: null }]);
    expect((await exportTerm(term, 'moodle')).data).toContain('53.33');
    const atRisk = listAtRisk(term, 55);
    expect(atRisk.map(({ reasons }) => reasons)).toEqual([
      ['0% in oral.csv.', 'Below 55% for the term, because of oral.csv.'],
    ]);
    expect(renderTermPage({ term, atRisk, linkTo: () => '' })).toContain('<small>no mark</small>');
  });
});

describe("a team's mark", () => {
  const all = ({ rows }: Term) => rows.slice(0, 4).map(({ marks }) => marks[0]!.percent);
  const colors = ['Red', 'Red', 'Blue', 'Blue', 'Blue'];

  it.each([
    ['a column of teams', 'Team,Oral (4)\nRed,3\nteam blue,0'],
    ['a column of students', 'Student,Oral (4)\nRed,3\nBlue,0'],
    ['any other column', 'Who,Oral (4)\nRed,3\nBlue,0'],
  ])('reaches its members from %s', async (_, content) => {
    expect(all(await termWith(content, { teams: [colors, colors] }))).toEqual([75, 75, 0, 0]);
  });

  it("isn't taken for the mark of a student whose id is the team's number", async () => {
    const teams = [['103', '103', '101', '101']];
    expect(all(await termWith('Team,Oral (4)\n103,3\n101,0', { teams }))).toEqual([75, 75, 0, 0]);
    await expect(termWith('Team,Oral (4)\n102,3', { teams })).rejects.toThrow('no team in these');
  });

  it("yields to a member's own row", async () => {
    const content = 'Team,Student,Oral (4)\nRed,Ben Berg,1\nRed,,3';
    expect(all(await termWith(content, { teams: [colors] }))).toEqual([75, 25, null, null]);
  });

  it('needs a week if the members have changed', async () => {
    const teams = [colors, ['Red', 'Blue', 'Red', 'Blue']];
    await expect(termWith('Team,Oral (4)\nRed,3', { teams })).rejects.toThrow(
      'Write "Red in week-0" (Ada Abel, Ben Berg) or "Red in week-1" (Ada Abel, Wei Li).',
    );
    const term = await termWith('Team,Oral (4)\nRed in week-1,3', { teams });
    expect(all(term)).toEqual([75, null, 75, null]);
  });

  it('needs a section if several have that team', async () => {
    const teams = [['Mon / 1', 'Mon / 1', 'Tue / 1', 'Tue / 1']];
    await expect(termWith('Team,Oral (4)\n1,3', { teams })).rejects.toThrow('"Tue / 1 in week-0"');
    expect(all(await termWith('Team,Oral (4)\nTue 1,3', { teams }))).toEqual([null, null, 75, 75]);
  });
});
