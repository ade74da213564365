import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { fillMoodle, moodleImport } from './moodle.ts';
import { madeFile, madeGrades } from './testing/made-grades.ts';
import { importIntoMoodle } from './testing/moodle-import.ts';

const class_ = [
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
const fill = (text: string, learners = class_) =>
  fillMoodle(madeGrades(learners), madeFile(learners, text));

describe('a grading worksheet of Moodle', () => {
  it("gets grades on Moodle's scale and comments; what is not graded stays", () => {
    const { data, complete } = fill(worksheet);
    expect(importIntoMoodle(data, english, 100)).toEqual({
      7: { grade: 75, comment: 'Watch: 7.5 of 10 (not passed)' },
      8: { grade: 40, comment: 'Well done' },
    });
    expect(complete).toBe(false);
    expect(Buffer.from(data).toString().split('\n')[2]).toBe(worksheet.split('\n')[2]);
  });

  it('may be in another language, with its numbers', () => {
    const text = [
      'ID,"Vollständiger Name",E-Mail-Adresse,Status,Bewertung,Bestwertung,"Bewertung kann geändert werden","Zuletzt geändert (Bewertung)","Feedback als Kommentar"',
      'Teilnehmer/in4711,"Ann Lee",,,,"5,00",Ja,-,',
    ].join('\n');
    const { data } = fill(text, [{ id: '4711', percent: 75 }]);
    expect(importIntoMoodle(data, german, 5)).toMatchObject({ 4711: { grade: 3.75 } });
  });

  it('keeps comments of the teacher, and renews its own', () => {
    const graded = [{ id: 'ben@x.org', percent: 100 }];
    const kept = fill(worksheet, graded);
    expect(importIntoMoodle(kept.data, english, 100)[8]).toEqual({
      grade: 100,
      comment: 'Well done',
    });
    expect(kept.remarks).toContainEqual(expect.stringContaining('Your existing comments'));
    const again = fill(
      worksheet.replace('Well done', '<p>Watch: 1 of 10 (not passed)</p>'),
      graded,
    );
    expect(importIntoMoodle(again.data, english, 100)[8]!.comment).toBe('Watch: 10 of 10 (passed)');
  });

  it.each([
    ['something else', 'a,b\n1,2', /not an offline grading worksheet/],
    ['grades in words', worksheet.replace('Maximum Grade', 'Scale'), /graded on a scale of words/],
    ['another class', worksheet.replaceAll('x.org', 'y.org'), /No student from this class/],
  ])('is refused: %s', (_, text, message) => {
    expect(() => fill(text)).toThrow(message);
  });
});

it("a file for Moodle's grade import leaves out who has no grade", () => {
  const { data, complete } = moodleImport(madeGrades(class_));
  const rows: string[][] = parse(data as string);
  expect(rows.map(([id, , , total]) => [id, total])).toEqual([
    ['ID number', 'Week 1'],
    ['ann@x.org', '7.5'],
  ]);
  expect(complete).toBe(false);
});
