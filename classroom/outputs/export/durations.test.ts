import { describe, expect, it } from 'vitest';
import { exportTerm } from '../../commands/term/export-term.ts';
import { computeTerm, type Term } from '../../commands/term/term.ts';
import { parseDurationOrDate } from '../../inputs/assignment/parse-extension.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { computeGradebook, type Gradebook } from '../../points/gradebook/gradebook.ts';
import { listPenalties } from '../../points/gradebook/penalties.ts';
import { createNameLookup } from '../../store/known-names.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { createFakeJob, createFakeLearner, fakeRules } from '../../testing/fake-rows.ts';
import { readCsvRecords, readText } from '../../testing/independent-readers.ts';
import { exportGradebookCsv } from './gradebook-csv.ts';
import { exportGradebookJson } from './gradebook-json.ts';

const exercise = 'etcd/watch';
const rules = {
  ...fakeRules,
  exercises: [{ id: exercise, title: 'Watch', points: 10 }],
  // The clocks go back on 25 October.
  dueMs: Date.parse('2026-10-23T23:59:00+02:00'),
  timeZone: 'Europe/Berlin',
  late: { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100 },
};

function gradeAda(fields: Partial<StoredLearner>): Gradebook {
  return computeGradebook(rules, {
    learners: [createFakeLearner('ada', fields)],
    works: [{ learner: 'ada', exercise, job: 'job', missing: null }],
    jobs: [createFakeJob('job', { points: 100 })],
    overrides: [],
  });
}

/** Builds a term with this week, an ungraded week and an exam. */
function createTerm(grades: Gradebook): Term {
  const weeks = [grades, null].map((grades, index) => {
    const title = `Week ${index + 1}`;
    return { folder: title, title, weight: 1, grades, namesOf: createNameLookup([]) };
  });
  const exam = { source: 'exam.csv', title: 'Exam', column: 'Exam', weight: 1 };
  return computeTerm({ title: 'Term', drop: 0, absent: 'skip' }, weeks, undefined, [
    { ...exam, marks: new Map(), skipped: [], shortNames: [] },
  ]);
}

it.each([
  [0.2, '1 second', '1 s', 0.01, 10],
  [120, '2 minutes', '2 min', 0.03, 10],
  [86_399, '23 hours 59 minutes 59 seconds', '23 h 59 min 59 s', 24, 10],
  [86_400, '1 day', '1 d', 24, 10],
  [86_401, '1 day 1 second', '1 d 1 s', 24.01, 20],
  [86_460, '1 day 1 minute', '1 d 1 min', 24.02, 20],
])('reports a delay of %d seconds as %s', (seconds, long, short, hours, percent) => {
  const grades = gradeAda({ submittedMs: rules.dueMs + seconds * 1000 });
  expect(readCsvRecords(exportGradebookCsv(grades).data)[0]).toMatchObject({
    'hours late': String(hours),
    lateness: `Submitted ${long} late: a ${percent}% penalty applies.`,
  });
  expect(listPenalties(grades, []).late[0]!.detail).toContain(`, ${short} late,`);
});

describe('an extension', () => {
  it.each([
    ['', 0],
    ['3 days', 3],
    ['72h', 3],
    ['36h', 1.5],
    ['5 min', 0.00347222],
    ['24h 1min', 1.00069],
    ['2026-10-24', 1],
    ['2026-10-26', 3],
    ['2026-10-26 11:59', 2.5],
    ['2026-10-01', 0],
  ])('of "%s" is exported as %d days, after all other columns', async (text, extensionDays) => {
    const grades = gradeAda({ extension: text ? parseDurationOrDate(text, '', rules) : null });
    const [week] = readCsvRecords(exportGradebookCsv(grades).data);
    expect(Object.entries(week!).slice(-2)).toEqual([
      ['comments on lines', ''],
      ['extension days (read only)', String(extensionDays)],
    ]);
    const [term] = readCsvRecords((await exportTerm(createTerm(grades), 'csv')).data);
    expect(Object.entries(term!).slice(-3)).toEqual([
      ['Exam status', 'no-mark'],
      ['Week 1 extension days (read only)', String(extensionDays)],
      ['Week 2 extension days (read only)', ''],
    ]);
    const weekJson = JSON.parse(readText(exportGradebookJson(grades).data));
    expect(weekJson.learners).toMatchObject([{ extensionDays }]);
    const termJson = JSON.parse(readText((await exportTerm(createTerm(grades), 'json')).data));
    expect(termJson.learners[0].weeks).toMatchObject([{ extensionDays }, { extensionDays: null }]);
  });

  it("isn't read from an export that serves as a roster", async () => {
    const grades = gradeAda({ extension: { days: 2 } });
    const exports = [exportGradebookCsv(grades), await exportTerm(createTerm(grades), 'csv')];
    for (const { data } of exports) {
      const [ada] = parseRoster(readText(data), 'grades.csv', rules);
      expect(ada!.extension).toBeNull();
      expect(Object.keys(ada!.unparsedCells ?? {}).join()).not.toContain('extension');
    }
  });

  it("is still noticed in a teacher's own column with a similar name", () => {
    const [ada] = parseRoster('id,extension days\nada,2', 'roster.csv', rules);
    expect(ada!.unparsedCells).toEqual({ 'extension days': '2' });
  });
});
