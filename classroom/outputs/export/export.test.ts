import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { exportGradebookCsv } from './gradebook-csv.ts';
import { exportGradebookJson } from './gradebook-json.ts';
import { exportMoodleCsv } from './lms-table/moodle.ts';
import { createFakeGradebook } from './lms-table/testing/fake-gradebook.ts';

const grades = createFakeGradebook([
  { id: 'ada', name: 'Ada, "L."', percent: 75 },
  { id: 'bob', name: '=HYPERLINK("http://x")', percent: 100 },
  { id: 'eve', name: 'Eve\u001b[2J', percent: null },
]);

it('the CSV export round-trips, and leaves ungraded points empty', () => {
  const parseRows = (text: unknown) => {
    const [header, ...lines] = parse(text as string) as [string[], ...string[][]];
    const total = header.indexOf('total');
    return lines.map((line) => [
      line[0],
      line[1],
      line[total],
      ...line.slice(total + 2, total + 4),
    ]);
  };
  const { data, complete, remarks } = exportGradebookCsv(grades);
  expect(parseRows(data)).toEqual([
    ['ada', 'Ada, "L."', '7.5', '7.5', 'failed'],
    ['bob', `'=HYPERLINK("http://x")`, '10', '10', 'passed'],
    ['eve', 'Eve\\u001b[2J', '', '', 'not-gradable'],
  ]);
  expect({ complete, remarks }).toEqual({
    complete: false,
    remarks: [expect.stringContaining('eve')],
  });
  expect(parseRows(exportGradebookCsv(grades, true).data)[2]).toEqual([
    'eve',
    'Eve\\u001b[2J',
    '0',
    '0',
    'not-gradable',
  ]);
});

it('exports include the overall comment, escaped', () => {
  const comment = '=1+1\n<b>Good</b>';
  const withComment = { ...grades, rows: [{ ...grades.rows[0]!, comment }] };
  const [row] = parse<{ comment: string }>(exportGradebookCsv(withComment).data as string, {
    columns: true,
  });
  expect(row!.comment).toBe(`'${comment}`);
  expect(JSON.parse(exportGradebookJson(withComment).data as string).learners[0].comment).toBe(
    comment,
  );
  expect(exportMoodleCsv(withComment).data).toContain(
    'teacher’s comments: =1+1 <br>&lt;b&gt;Good&lt;/b&gt; <br>Watch',
  );
});

it('the JSON export reports ungraded work as null', () => {
  const { data, complete, remarks } = exportGradebookJson(grades);
  const { learners, of } = JSON.parse(data as string);
  expect(of).toBe(10);
  expect(learners.map((learner: { total: number }) => learner.total)).toEqual([7.5, 10, null]);
  expect(learners[2].exercises[0]).toMatchObject({ status: 'not-gradable', points: null });
  expect({ complete, remarks }).toEqual({
    complete: true,
    remarks: [expect.stringMatching(/eve/)],
  });
});
