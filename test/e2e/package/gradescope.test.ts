import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/course-root.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'scheduler/node-affinity')!;
let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'autograder '));
  for (const folder of ['submission', 'source']) mkdirSync(join(root, folder));
});
afterEach(() => rmSync(root, { recursive: true }));

/** Runs the example autograder the way Gradescope does, and returns its results.json. */
function runAutograder(assignment: object) {
  writeFileSync(join(root, 'source/assignment.json'), JSON.stringify(assignment));
  const course = join(root, 'course');
  const cliPath = builtFile('course.js');
  writeFileSync(course, `#!/bin/sh\nexec "${process.execPath}" "${cliPath}" "$@"\n`, {
    mode: 0o755,
  });
  const { PATH, HOME } = process.env;
  execFileSync(
    join(import.meta.dirname, '../../../classroom/pipelines/gradescope/run_autograder'),
    {
      env: {
        HOME,
        AUTOGRADER_ROOT: root,
        COURSE: course,
        PATH: `${dirname(process.execPath)}:${PATH}`,
      },
      stdio: 'pipe',
    },
  );
  return JSON.parse(readFileSync(join(root, 'results/results.json'), 'utf8'));
}

it("run_autograder grades a single uploaded file using Gradescope's submission time", () => {
  cpSync(join(exercise.answerKey, 'reference.ts'), join(root, 'submission/node-affinity.ts'));
  writeFileSync(
    join(root, 'submission_metadata.json'),
    JSON.stringify({ created_at: '2018-07-01T14:22:32.365935-07:00' }),
  );
  const { score, output, tests } = runAutograder({
    exercises: { [exercise.id]: 10 },
    due: '2018-07-01T00:00:00-07:00',
    late: { percentPerDay: 20 },
  });
  expect(score).toBe(8);
  expect(output).toContain('Submitted 14 hours 22 minutes 33 seconds late: a 20% penalty applies.');
  const fractions = (tests as { score: number; max_score: number }[]).map(
    (test) => test.score / test.max_score,
  );
  expect(fractions).toEqual(Object.keys(exercise.points).map(() => 1));
});

it("run_autograder measures lateness from the learner's individual deadline", () => {
  cpSync(join(exercise.answerKey, 'reference.ts'), join(root, 'submission/node-affinity.ts'));
  const due = '2018-07-01T00:00:00.000000-07:00';
  writeFileSync(
    join(root, 'submission_metadata.json'),
    JSON.stringify({
      created_at: '2018-07-03T14:22:32.365935-07:00',
      assignment: { due_date: due },
      users: [due, '2018-07-03T00:00:00.000000-07:00'].map((due_date) => ({
        assignment: { due_date },
      })),
    }),
  );
  const assignment = { exercises: { [exercise.id]: 10 }, due, late: { percentPerDay: 20 } };
  expect(runAutograder(assignment).score).toBe(8);
});

it.each([
  ['10.0', true],
  [7, false],
  [null, false],
])('run_autograder says how to go back if an earlier score of %s is higher', (score, isHigher) => {
  cpSync(join(exercise.answerKey, 'reference.ts'), join(root, 'submission/node-affinity.ts'));
  writeFileSync(
    join(root, 'submission_metadata.json'),
    JSON.stringify({ created_at: '2018-07-03T12:00:00Z', previous_submissions: [{ score }] }),
  );
  const results = runAutograder({
    exercises: { [exercise.id]: 10 },
    due: '2018-07-01T00:00:00Z',
    late: { percentPerDay: 10 },
  });
  expect(results.score).toBe(7);
  expect(/scored 10, and this one scores 7.*activate/.test(results.output)).toBe(isHigher);
});

it('run_autograder scores 0 and explains why if no file was uploaded', () => {
  const { score, output } = runAutograder({ exercises: { [exercise.id]: 10 } });
  expect(score).toBe(0);
  expect(output).toContain('Nothing was submitted for this exercise.');
  expect(output).toContain('To upload again');
});

it.each([
  ['essay.pdf', '%PDF-1.4', 'only "essay.pdf"'],
  ['hand-in.zip', 'PK\x03\x04', 'damaged or truncated'],
])(
  "run_autograder says what's wrong with %s, and asks for another upload",
  (name, text, problem) => {
    writeFileSync(join(root, 'submission', name), text);
    const { score, output } = runAutograder({ exercises: { [exercise.id]: 10 } });
    expect(score).toBeUndefined();
    expect(output).toContain(problem);
    expect(output).toContain('To upload again');
    expect(output).not.toMatch(/lower your grade|ask for/i);
  },
);
