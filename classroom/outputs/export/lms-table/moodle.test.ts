import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { fillTable } from './fill-table.ts';
import { exportMoodleCsv, fillMoodle } from './moodle.ts';
import { createFakeGradebook, createFakeTableFile } from './testing/fake-gradebook.ts';
import { importIntoMoodle } from './testing/moodle-import.ts';

const defaultLearners = [
  { id: 'ann@x.org', percent: 75 },
  { id: 'ben@x.org', percent: null },
];
const english = {
  identifier: 'Identifier',
  participant: 'Participant ',
  grade: 'Grade',
  decimalSign: '.',
  graded: 'Last modified (grade)',
  comments: 'Feedback comments',
};
const german = {
  identifier: 'ID',
  participant: 'Teilnehmer/in',
  grade: 'Bewertung',
  decimalSign: ',',
  graded: 'Zuletzt geändert (Bewertung)',
  comments: 'Feedback als Kommentar',
};
const worksheet = [
  'Identifier,"Full name","Email address",Status,Grade,"Maximum Grade","Grade can be changed","Last modified (grade)","Feedback comments"',
  '"Participant 7","Ann Lee",ann@x.org,"Submitted for grading",,100.00,Yes,-,',
  '"Participant 8","Ben Lee",ben@x.org,"Submitted for grading",40.00,100.00,Yes,-,"Well done"',
].join('\n');
const fill = (text: string, learners = defaultLearners) =>
  fillMoodle(createFakeGradebook(learners), createFakeTableFile(learners, text));

describe('fillMoodle', () => {
  it("writes comments and grades on Moodle's scale, and leaves ungraded rows unchanged", () => {
    const { data, complete } = fill(worksheet);
    expect(importIntoMoodle(data, english, 100)).toEqual({
      7: { grade: 75, comment: 'Watch: 7.5 of 10 (not passed)' },
      8: { grade: 40, comment: 'Well done' },
    });
    expect(complete).toBe(false);
    expect(Buffer.from(data).toString().split('\n')[2]).toBe(worksheet.split('\n')[2]);
  });

  it('reports a zero for a student who has submitted since the download', () => {
    const learners = [{ id: 'ann@x.org', percent: 0 }];
    const grades = createFakeGradebook(learners);
    const rows = grades.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell) => ({ ...cell, status: 'not-submitted' as const })),
    }));
    const isComplete = (time: string) => {
      const text = `Email address,Grade,Maximum Grade,Last modified (submission),Last modified (grade)\nann@x.org,,10,"${time}",-`;
      return fillMoodle({ ...grades, rows }, createFakeTableFile(learners, text)).complete;
    };
    expect(['-', '12 November 2020, 9:00 AM'].map(isComplete)).toEqual([true, false]);
  });

  it('handles another language and its number format', () => {
    const text = [
      'ID,"Vollständiger Name",E-Mail-Adresse,Status,Bewertung,Bestwertung,"Bewertung kann geändert werden","Zuletzt geändert (Bewertung)","Feedback als Kommentar"',
      'Teilnehmer/in4711,"Ann Lee",,,,"5,00",Ja,-,',
    ].join('\n');
    const { data } = fill(text, [{ id: '4711', percent: 75 }]);
    expect(importIntoMoodle(data, german, 5)).toMatchObject({ 4711: { grade: 3.75 } });
  });

  it("keeps the teacher's comments and replaces generated ones", () => {
    const graded = [{ id: 'ben@x.org', percent: 100 }];
    const filled = fill(worksheet, graded);
    expect(importIntoMoodle(filled.data, english, 100)[8]).toEqual({
      grade: 100,
      comment: 'Well done',
    });
    expect(filled.remarks).toContainEqual(expect.stringContaining('Your existing comments'));
    const again = fill(
      worksheet.replace('Well done', '<p>Watch: 1 of 10 (not passed)</p>'),
      graded,
    );
    expect(importIntoMoodle(again.data, english, 100)[8]!.comment).toBe('Watch: 10 of 10 (passed)');
  });

  it.each([
    ["a file that isn't a worksheet", 'a,b\n1,2', /not an offline grading worksheet/],
    [
      'a non-numeric scale',
      worksheet.replace('Maximum Grade', 'Scale'),
      /graded on a scale of words/,
    ],
    [
      "another class's worksheet",
      worksheet.replaceAll('x.org', 'y.org'),
      /No student from this class/,
    ],
  ])('rejects %s', (_, text, message) => {
    expect(() => fill(text)).toThrow(message);
  });
});

it("the CSV for Moodle's grade import leaves out ungraded students", () => {
  const { data, complete } = exportMoodleCsv(createFakeGradebook(defaultLearners));
  const rows: string[][] = parse(data as string);
  expect(rows.map(([id, , , total]) => [id, total])).toEqual([
    ['ID number', 'Week 1'],
    ['ann@x.org', '7.5'],
  ]);
  expect(complete).toBe(false);
});

describe("a grade that Moodle wouldn't import", () => {
  const ann = [{ id: 'ann@x.org', percent: 75 }];
  const locked = worksheet.replace('Yes', 'No');

  it('is listed if it has a bonus, and capped in a worksheet', async () => {
    const plain = createFakeGradebook(ann);
    const grades = { ...plain, rows: [{ ...plain.rows[0]!, total: 11 }] };
    const file = createFakeTableFile(ann, worksheet);
    const filled = fillMoodle(grades, file);
    expect(importIntoMoodle(filled.data, english, 100)[7]!.grade).toBe(100);
    const byColumn = await fillTable(grades, { ...file, column: 'Grade', outOf: 100 });
    for (const { remarks, complete } of [filled, byColumn, exportMoodleCsv(grades)]) {
      expect(remarks.join('')).toMatch(/above the maximum.*ann@x.org gets 11/);
      expect(complete).toBe(false);
    }
  });

  it.each([
    ['in English', locked],
    [
      'with a marking workflow',
      locked.replace('"Grade can', 'Workflow,$&').replaceAll('100.00,', '$&Released,'),
    ],
    ['in an unknown language', worksheet.replace('Yes', 'いいえ').replace('Yes', 'はい')],
  ])('is listed if its row is locked, %s', (_, text) => {
    const { data, remarks, complete } = fill(text, ann);
    expect([importIntoMoodle(data, english, 100, ['7'])[7]!.grade, complete]).toEqual([
      null,
      false,
    ]);
    expect(remarks.join('')).toMatch(/ann@x.org gets 75.*remove the lock/);
  });

  it("isn't a problem if the locked row already has it", () => {
    expect(fill(locked.replace(',,100', ',75.00,100'), ann).complete).toBe(true);
  });

  it('is listed if an excused student would keep an earlier grade', () => {
    const ben = { id: 'ben@x.org', percent: 0, excused: true };
    expect(fill(worksheet, [ben])).toMatchObject({
      complete: false,
      remarks: expect.arrayContaining(['  ben@x.org is excused']),
    });
  });
});
