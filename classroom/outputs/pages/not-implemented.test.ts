import { expect, it } from 'vitest';
import type { ResultRecord } from '../../../grader/verdict/record.ts';
import {
  createFakeRecord,
  fakeExercise as exercise,
} from '../../../grader/verdict/testing/fake-record.ts';
import {
  type ExerciseSummary,
  summarizeExercise,
  TestTally,
} from '../../points/gradebook/class-summary.ts';
import { computeGradebook } from '../../points/gradebook/gradebook.ts';
import { createFakeJob, createFakeLearner, fakeRules } from '../../testing/fake-rows.ts';
import { renderClassPage } from './class-page.ts';
import { formatFeedbackMarkdown } from './feedback.ts';
import { renderFeedbackPage } from './feedback-page.ts';

const [good, bad] = createFakeRecord().tests;
const received = 'NotImplemented: not implemented yet: step 2: drain';
const waiting = { ...bad!, id: 'B > three', name: 'three', received };
const records: Readonly<Record<string, ResultRecord>> = {
  ada: createFakeRecord({ tests: [good!, { ...bad!, status: 'passed' }, waiting] }),
  bob: createFakeRecord({ tests: [good!, bad!, waiting] }),
};
const ids = Object.keys(records);
const grades = computeGradebook(
  { ...fakeRules, exercises: [{ id: exercise.id, title: exercise.title, points: 10 }] },
  {
    learners: ids.map((id) => createFakeLearner(id)),
    works: ids.map((id) => ({ learner: id, exercise: exercise.id, job: id, missing: null })),
    jobs: ids.map((id) => createFakeJob(id, { exercise: exercise.id })),
    overrides: [],
  },
);
const renderSummary = (summary: ExerciseSummary) =>
  renderClassPage({
    gradebook: grades,
    exercises: [summary],
    links: new Map(),
    generatedAtMs: 0,
    inProgressJobs: new Set(['ada']),
  });

const feedback = (id: string) => {
  const row = grades.rows.find(({ learner }) => learner.id === id)!;
  const parts = [{ exercise, cell: row.cells[0]!, record: records[id]! }];
  return { title: 'Week 1', row, of: grades.of, parts };
};

it('feedback distinguishes unimplemented code from wrong code, with the same points', () => {
  const next = '1 test needs code that you haven&#39;t written yet. Next: step 2: drain.';
  const ada = renderFeedbackPage(feedback('ada'));
  const bob = renderFeedbackPage(feedback('bob'));
  expect(ada).toContain('<h2>○ Watch</h2>');
  expect(ada).toContain('etcd/watch: in progress, score 6 of 10');
  expect(ada).toContain('<span class="quiet">○</span> B');
  expect(ada).toContain(`<p>${next}</p>`);
  expect(ada).not.toContain('✗');
  expect(bob).toContain('<h2>✗ Watch</h2>');
  expect(bob).toContain('etcd/watch: not passed, score 6 of 10');
  expect(bob.match(/<summary>[^<]*/g)).toEqual(['<summary>B: two']);
  expect(bob).toContain(`<p>${next}</p>`);
  expect(formatFeedbackMarkdown(feedback('ada'))).toMatch(/○ \*\*in progress\*\*/);
  expect(formatFeedbackMarkdown(feedback('ada'))).not.toContain('✗');
});

it('the class page counts unimplemented and failed tests separately, per test and per student', () => {
  const tally = new TestTally();
  for (const record of Object.values(records)) tally.add(record, 1);
  const [column] = grades.rules.exercises;
  const summary = summarizeExercise(grades, column!, tally);
  expect(summary.hardest).toEqual([
    { group: 'B', name: 'two', wrong: 1, timedOut: 0, unwritten: 0 },
    { group: 'B', name: 'three', wrong: 0, timedOut: 0, unwritten: 2 },
  ]);
  const html = renderSummary(summary);
  expect(html).toContain('Not implemented</button>');
  expect(html.match(/aria-label="in progress">○</g)).toHaveLength(1);
  expect(html.match(/aria-label="not passed">✗</g)).toHaveLength(1);
});

it("a test that no one failed isn't listed as the most often failed", () => {
  const tally = new TestTally();
  tally.add(records.ada!, 1);
  const summary = summarizeExercise(grades, grades.rules.exercises[0]!, tally);
  const html = renderSummary(summary);
  expect(html).toContain('<td class="text">–</td></tr>');
});
