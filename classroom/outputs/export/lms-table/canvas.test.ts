import { describe, expect, it } from 'vitest';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { fillCanvas } from './canvas.ts';
import { importIntoCanvas } from './testing/canvas-import.ts';
import {
  createFakeGradebook,
  createFakeTableFile,
  type FakeLearner,
} from './testing/fake-gradebook.ts';

const ann = { id: 'alee', name: 'Ann Lee', percent: 75 };
const fill = (
  learners: readonly FakeLearner[],
  text: string | Uint8Array,
  options: Parameters<typeof createFakeTableFile>[2] = {},
) => fillCanvas(createFakeGradebook(learners), createFakeTableFile(learners, text, options));

const header = 'Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (98),Notes (99),Final Score';
const points = '    Points Possible,,,,,100.00,5.00,(read only)';
const exported = [
  header,
  ',,,,,Manual Posting,,',
  points,
  '"Lee, Ann",1,00123,alee,Lab A,,-1.00,80.00',
  '"Lee, Ann",2,00124,alee7,Lab B,9.00,"=1+1, ""so""",70.00',
  `"Long, Jo",3,00125,jlong,Lab B,N/A,${'x'.repeat(3000)},`,
].join('\r\n');

describe('fillCanvas', () => {
  it("writes the points on Canvas's scale and preserves every other byte", () => {
    const { data, remarks, complete } = fill([ann], exported);
    expect(Buffer.from(data).toString()).toBe(exported.replace('alee,Lab A,,', 'alee,Lab A,75,'));
    expect({ remarks, complete }).toEqual({ remarks: [], complete: true });
    const { scores, newAssignments } = importIntoCanvas(data);
    expect(scores['Week 1 (98)']).toEqual({ 1: '75', 2: '9.00', 3: 'N/A' });
    expect(newAssignments).toEqual({});
  });

  it.each([
    ['with a byte-order mark', Buffer.from(`\ufeff${exported}`)],
    ['in UTF-16', Buffer.from(`\ufeff${exported}`, 'utf16le')],
    ['in a code page', Buffer.from(exported.replace('Long', 'Müller'), 'latin1')],
  ])('preserves the encoding of a file saved %s', (_, bytes) => {
    const { data } = fill([ann], bytes);
    const encoding = bytes[0] === 0xff ? 'utf16le' : 'latin1';
    expect(Buffer.from(data).toString(encoding)).toBe(
      bytes.toString(encoding).replace('alee,Lab A,,', 'alee,Lab A,75,'),
    );
  });

  it('handles semicolons, decimal commas and separate name columns', () => {
    const text = [
      'LastName;FirstName;ID;SIS Login ID;Section;Week 1 (98)',
      '    Points Possible;;;;;5,00',
      'Lee;Ann;1;alee;Lab A;',
    ].join('\n');
    const { data } = fill([ann], text);
    expect(Buffer.from(data).toString()).toBe(text.replace(/$/, '3,75'));
    expect(importIntoCanvas(data).scores['Week 1 (98)']).toEqual({ 1: '3.75' });
  });

  it('keeps an existing EX, and writes EX for excused students', () => {
    const rows = `${header}\n${points}\nAnn,1,,alee,,EX,,\nBen,2,,ben,,,,\n`;
    const { data } = fill([ann, { id: 'ben', percent: 0, excused: true }], rows);
    expect(importIntoCanvas(data).scores['Week 1 (98)']).toEqual({ 1: 'EX', 2: 'EX' });
  });

  it('leaves ungraded work unchanged unless --zeros is set', () => {
    const rows = `${header}\n${points}\nAnn,1,,alee,,4.00,,\n`;
    const ungraded = [{ ...ann, percent: null }];
    const unchanged = fill(ungraded, rows);
    expect(Buffer.from(unchanged.data).toString()).toBe(rows);
    expect(unchanged).toMatchObject({
      complete: false,
      remarks: [expect.stringMatching(/not graded.*alee.*--zeros/s)],
    });
    const zeros = fill(ungraded, rows, { zeros: true });
    expect(importIntoCanvas(zeros.data).scores['Week 1 (98)']).toEqual({ 1: '0' });
    expect(zeros.complete).toBe(true);
  });

  it('matches by name only if no ids match, and never confuses students with the same name', () => {
    const folder = { id: 'folder-7', name: 'Ann Lee', percent: 75 };
    const singleRow = `${header}\n${points}\n"Lee, Ann",1,,alee,Lab A,,,\n`;
    const byName = fill([folder], singleRow);
    expect(importIntoCanvas(byName.data).scores['Week 1 (98)']).toEqual({ 1: '75' });
    expect(byName.remarks).toEqual([expect.stringContaining('by name only')]);
    expect(() => fill([folder], exported)).toThrow(/No student from this class appears in g\.csv/);
    const inLabB = fill([{ ...folder, section: 'Lab B' }], exported);
    expect(importIntoCanvas(inLabB.data).scores['Week 1 (98)']).toMatchObject({ 1: '', 2: '75' });
    const other = `${header}\n${points}\nBen,5,,ben,,,,\n"Lee, Ann",2,,alee7,Lab B,9.00,,\n`;
    const withBen = fill([ann, { id: 'ben', percent: 100 }], other);
    expect(importIntoCanvas(withBen.data).scores['Week 1 (98)']).toEqual({ 5: '100', 2: '9.00' });
    expect(withBen.remarks.join('')).toContain(
      'their name, but not their id:  Ann Lee (alee) gets 75',
    );
    expect(withBen.complete).toBe(false);
  });

  it("doesn't confuse ids from different systems", () => {
    const rows = `${header}\n${points}\nAnn,7,1,ann,,,,\nBen,1,7,ben,,,,\nZoe,8,9,zoe,,,,\nEve,5,4,eve,,3.00,,\n`;
    const learners = [
      { id: '1', percent: 10 },
      { id: '7', percent: 20 },
      { id: '9', percent: 30 },
    ];
    const { data } = fill(learners, rows);
    expect(importIntoCanvas(data).scores['Week 1 (98)']).toEqual({
      7: '10',
      1: '20',
      8: '30',
      5: '3.00',
    });
  });

  it("skips a row that has the student's id but someone else's name", () => {
    const zed = { id: '00123', name: 'Zed Dropout', percent: 100 };
    const { data, remarks } = fill([{ ...ann, id: '00124' }, zed], exported);
    expect(importIntoCanvas(data).scores['Week 1 (98)']).toMatchObject({ 1: '', 2: '75' });
    expect(remarks.join('')).toContain('different name:  Zed Dropout (00123) gets 100');
  });

  it('rejects ids that match two columns', () => {
    const rows = `${header}\n${points}\nAnn,7,1,ann,,,,\nBen,1,7,ben,,,,\n`;
    const learners = ['1', '7'].map((id) => ({ id, percent: 10 }));
    expect(() => fill(learners, rows)).toThrow(
      /match both the "ID" and "SIS User ID" columns of g\.csv/,
    );
  });

  it('adds a column with its maximum points if none matches the title', () => {
    const rows = 'Student,ID,SIS Login ID,Section\n    Points Possible,,,\n"Lee, Ann",1,alee,\n';
    const { data, remarks } = fill([ann], rows);
    expect(importIntoCanvas(data)).toEqual({
      scores: { 'Week 1': { 1: '7.5' } },
      newAssignments: { 'Week 1': '10' },
    });
    expect(remarks).toEqual([expect.stringContaining('new assignment for it, worth 10 points')]);
  });

  it('requires --column if several columns match the title', () => {
    const rows = `${header.replace('Notes', 'Week 1')}\n${points}\nAnn,1,,alee,,,,\n`;
    expect(() => fill([ann], rows)).toThrow(
      /2 columns for "Week 1": "Week 1 \(98\)", "Week 1 \(99\)"/,
    );
    const { data } = fill([ann], rows, { column: 'Week 1 (99)' });
    expect(importIntoCanvas(data).scores).toMatchObject({
      'Week 1 (98)': { 1: '' },
      'Week 1 (99)': { 1: '3.75' },
    });
  });

  it.each([
    ["a file that isn't a gradebook", 'a,b\n1,2\n', /no column "ID"/],
    ['an empty file', '', /is empty/],
    [
      'a title that is spelled differently',
      exported.replace('Week 1', 'week-1'),
      /but it does have "week-1 \(98\)"/,
    ],
    ['an assignment without points', exported.replace('100.00', '0.00'), /has "0\.00" for "Points/],
    ['a gradebook without a points row', exported.replace(points, ''), /no row "Points Possible"/],
  ])('rejects %s', (_, text, message) => {
    expect(() => fill([ann], text)).toThrow(ClassInputError);
    expect(() => fill([ann], text)).toThrow(message);
  });
});

describe("a grade that won't reach Canvas", () => {
  const ben = { id: 'ben', percent: 50 };
  it.each([
    ['marked N/A', 'Ann Lee,1,,alee,,N/A,,', false],
    ['excused (EX)', 'Ann Lee,1,,alee,,EX,,', false],
    ['several rows', 'Ann Lee,1,,alee,,,,\nAnn Lee,1,,alee,,,,', false],
    ['different name', 'Zed Dropout,1,,alee,,,,', false],
    ['Not in the table', '', true],
  ])('is listed as "%s"', (reason, row, isComplete) => {
    const { data, remarks, complete } = fill(
      [ann, ben],
      `${header}\n${points}\nBen,2,,ben,,,,\n${row}`,
    );
    expect(remarks).toEqual([
      expect.stringContaining(reason),
      '  Ann Lee (alee) gets 75',
      expect.any(String),
    ]);
    expect(complete).toBe(isComplete);
    expect(importIntoCanvas(data, ['1']).scores['Week 1 (98)']).toEqual({ 2: '50' });
  });

  it("is reported if its column is named like one of Canvas's totals", () => {
    const { data, complete } = fill([ann], exported.replace('Week 1', 'Final Grade'), {
      column: 'Final Grade',
    });
    expect([Object.keys(importIntoCanvas(data).scores), complete]).toEqual([['Notes (99)'], false]);
  });

  it.each([
    ["isn't in UTF-8", Buffer.from(exported.replace('Long', 'Müller'), 'latin1')],
    ['moved or deleted', exported.replace('Section', 'Room')],
  ])('is reported if Canvas rejects the file: %s', (reason, text) => {
    const { data, ...rest } = fill([ann], text);
    expect(() => importIntoCanvas(data)).toThrow();
    expect(rest).toEqual({ complete: false, remarks: [expect.stringContaining(reason)] });
  });
});
