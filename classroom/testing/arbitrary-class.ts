// A class of three in which every field that people control has arbitrary text. The first student
// is late and has manual points, the second has a failed test, and the third has a broken file.
import * as fc from 'fast-check';
import type { ResultRecord } from '../../grader/index.ts';
import {
  createFakeRecord,
  createFakeTest,
  fakeExercise,
} from '../../grader/verdict/testing/fake-record.ts';
import { computeTerm, type Term } from '../commands/term/term.ts';
import type { LineNotes } from '../outputs/export/notes.ts';
import type { Feedback } from '../outputs/pages/feedback.ts';
import { computeGradebook, type Gradebook } from '../points/gradebook/gradebook.ts';
import type { KnownNames } from '../store/known-names.ts';
import type { StoredLearner } from '../store/parse-rows.ts';
import { anyText, shortText } from './arbitrary-text.ts';
import { createFakeJob, createFakeLearner, fakeRules } from './fake-rows.ts';

const studentTexts = fc.record({
  ...{ id: shortText, name: shortText, email: shortText, group: shortText },
  ...{ comment: anyText, lineComment: anyText, reason: anyText, author: shortText },
  ...{ fileName: shortText, code: anyText, error: shortText },
});

/** The texts of a class. No two students have the same id, name or email address. */
export const classTexts = fc.record({
  title: shortText,
  exerciseTitle: shortText,
  students: fc.array(studentTexts, { minLength: 3, maxLength: 3 }).map((students) =>
    students.map((student, index) => {
      const word = ['ada', 'ben', 'cem'][index];
      const { id, name, email } = student;
      return {
        ...student,
        id: `${id}10${index}`,
        name: name + word,
        email: `${email + word}@x.org`,
      };
    }),
  ),
});

export type ClassTexts = typeof classTexts extends fc.Arbitrary<infer Texts> ? Texts : never;
type StudentTexts = ClassTexts['students'][number];

/** Applies a function to every text of a class. `student` is -1 for the titles. */
export function mapTexts(
  { title, exerciseTitle, students }: ClassTexts,
  change: (text: string, field: string, student: number) => string,
): ClassTexts {
  const mapFields = <Fields extends Record<string, string>>(fields: Fields, student: number) => {
    const entries = Object.entries(fields).map(([field, text]) => [
      field,
      change(text, field, student),
    ]);
    return Object.fromEntries(entries) as Fields;
  };
  return { ...mapFields({ title, exerciseTitle }, -1), students: students.map(mapFields) };
}

/**
 * Like `classTexts`, but limited to what can come out of a roster: it has no lone surrogates, its
 * cells are trimmed, and the apostrophe that a spreadsheet puts before an id is removed.
 */
export const tableTexts = classTexts.map((texts) =>
  mapTexts(texts, (text, field) => {
    const cell = Buffer.from(text).toString().trim() || 'blank';
    return field === 'id' ? cell.replace(/^['\s]+/, '') : cell;
  }),
);

export function getKnownNames({ id, email }: StoredLearner): KnownNames {
  return { logins: [id, email], section: '' };
}

/** The students' totals out of 10. */
export const totals = [7.2, 6, 0];

/** The input for each kind of export and page. */
export interface ArbitraryClass {
  readonly grades: Gradebook;
  readonly lineNotes: LineNotes;
  readonly feedback: readonly Feedback[];
  readonly term: Term;
}

export function createClass(texts: ClassTexts): ArbitraryClass {
  const { title, exerciseTitle, students } = texts;
  const grades = createGradebook(texts);
  const exercise = { ...fakeExercise, title: exerciseTitle };
  const feedback = grades.rows.map((row, index) => {
    const student = students[index]!;
    const comments = [
      { line: 1, text: student.lineComment, code: [{ line: 1, text: student.code }] },
    ];
    const part = { exercise, cell: row.cells[0]!, record: createRecord(student, index), comments };
    return { title, row, of: grades.of, parts: [part] };
  });
  const lineNotes = new Map(
    students.map(({ id, lineComment }) => [
      id,
      [{ exercise: exercise.id, line: 1, text: lineComment }],
    ]),
  );
  const week = { folder: title, title, weight: 1, grades, namesOf: getKnownNames };
  const term = computeTerm({ title, drop: 0, absent: 'skip' }, [week]);
  return { grades, lineNotes, feedback, term };
}

function createGradebook({ title, exerciseTitle, students }: ClassTexts): Gradebook {
  const exercise = fakeExercise.id;
  const late = { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100 };
  const exercises = [{ id: exercise, title: exerciseTitle, points: 10 }];
  const { id: learner, reason } = students[0]!;
  const grades = computeGradebook(
    { ...fakeRules, title, exercises, dueMs: 1000, late },
    {
      learners: students.map(({ id, name, email, group, fileName }, index) => {
        const submission = { entry: fileName, remarks: [fileName], submittedMs: index ? 0 : 9000 };
        return createFakeLearner(id, { name, email, group, ...submission });
      }),
      works: students.map(({ id }) => ({ learner: id, exercise, job: id, missing: null })),
      jobs: students.map(({ id }, index) => createFakeJob(id, { points: index < 2 ? 60 : 0 })),
      overrides: [{ learner, exercise, points: 8, reason, beforeLateness: true, atMs: 0 }],
    },
  );
  const rows = grades.rows.map((row, index) => {
    const { comment, author } = students[index]!;
    const learner = { ...row.learner, extension: { untilMs: 2000 } };
    return { ...row, learner, comment, extendedBy: author };
  });
  return { ...grades, rows };
}

function createRecord({ fileName, error }: StudentTexts, index: number): ResultRecord {
  const at = { file: fileName, line: 1, column: 1 };
  if (index === 2) {
    const problem = { kind: 'load', message: error, at };
    return createFakeRecord({ points: 0, tests: [], problem });
  }
  const failed = createFakeTest('B', error, {
    status: 'failed',
    message: error,
    output: error,
    at,
  });
  return createFakeRecord({ tests: [createFakeTest('A', 'one'), failed] });
}
