import { describe, expect, it } from 'vitest';
import {
  createFakeRecord,
  fakeExercise as exercise,
} from '../../../grader/verdict/testing/fake-record.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { summarizeExercise, TestTally } from '../../points/gradebook/class-summary.ts';
import { computeGradebook, type GradebookInput } from '../../points/gradebook/gradebook.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { createFakeJob, createFakeLearner, fakeRules } from '../../testing/fake-rows.ts';
import { renderClassPage } from './class-page.ts';
import { formatFeedbackMarkdown } from './feedback.ts';
import { renderFeedbackPage } from './feedback-page.ts';

const rules: GradingRules = {
  ...fakeRules,
  exercises: [{ id: exercise.id, title: exercise.title, points: 10 }],
  dueMs: 1000,
  feedback: 'class',
  late: { percentPerDay: 60, graceMinutes: 0, atMostPercent: 100 },
};
const learner = (id: string, overrides: Partial<StoredLearner> = {}) =>
  createFakeLearner(id, { submittedMs: 2000, ...overrides });
const input: GradebookInput = {
  learners: [
    learner('ada'),
    learner('cleo', { problem: 'it is no zip archive' }),
    learner('eve', { excused: true }),
  ],
  works: [
    { learner: 'ada', exercise: exercise.id, job: 'a', missing: null },
    { learner: 'cleo', exercise: exercise.id, job: null, missing: 'not-gradable' },
    { learner: 'eve', exercise: exercise.id, job: 'a', missing: null },
  ],
  jobs: [createFakeJob('a', { exercise: exercise.id, points: 50 })],
  overrides: [],
};
const grades = computeGradebook(rules, input);
const renderBothFormats = (id: string, overrides: object = {}) => {
  const row = grades.rows.find((one) => one.learner.id === id)!;
  const part = { exercise, cell: row.cells[0]!, record: id === 'cleo' ? null : createFakeRecord() };
  const feedback = { title: 'Week 1', row, of: grades.of, parts: [{ ...part, ...overrides }] };
  return [
    renderFeedbackPage(feedback).replace(/<style>.*?<\/style>/s, ''),
    formatFeedbackMarkdown(feedback),
  ];
};

describe('feedback', () => {
  it('shows the points and the late penalty for graded work', () => {
    for (const text of renderBothFormats('ada')) {
      expect(text).toContain('2 of 10 points');
      expect(text).toMatch(/60% penalty applies/);
    }
  });

  it('shows only the error for an unreadable submission', () => {
    for (const text of renderBothFormats('cleo')) {
      expect(text).toMatch(/Your submission couldn(?:'|&#39;)t be read\./);
      expect(text).toContain('it is no zip archive');
      expect(text).not.toMatch(/of 10|penalty|Watch/);
    }
  });

  it('shows an excused student their results but no grade', () => {
    for (const text of renderBothFormats('eve')) {
      expect(text).toMatch(
        /You(?:'|&#39;)re excused from this assignment and won(?:'|&#39;)t get a grade for it\./,
      );
      expect(text).not.toMatch(/of 10\b|penalty/);
      expect(text).toContain('No event.');
    }
  });

  it('includes the overall comment in Markdown that is safe to paste', () => {
    const row = { ...grades.rows[0]!, comment: 'Well-made (mostly)!\n# <b>' };
    const markdown = formatFeedbackMarkdown({ title: 'Week 1', row, of: 10, parts: [] });
    expect(markdown).toContain('> Well-made (mostly)!  \n> \\# &lt;b>');
    expect(renderBothFormats('ada')[1]).not.toContain('&#');
  });

  it('mentions manual points before the late penalty that applies to them', () => {
    const override = { points: 5, reason: 'talked', beforeLateness: true };
    const cell = { ...grades.rows[0]!.cells[0]!, override };
    expect(renderBothFormats('ada', { cell })[1]).toContain(
      'Manually set to 5: talked. The 60% late penalty',
    );
  });

  it("leads with the manual score and its reason, not with the tests' points", () => {
    const override = { points: 8, reason: 'talked' };
    const cell = { ...grades.rows[0]!.cells[0]!, points: 8, override };
    const [html, markdown] = renderBothFormats('ada', { cell });
    expect(html).toMatch(/score 8 of 10<.*Manually set to 8.*<table>/s);
    expect(markdown).toMatch(/\*\*, 8 of 10 points\n\nManually set to 8: talked\..*\n\n\| Group/);
  });

  it("shows the teacher's comment next to the code, with HTML escaped", () => {
    const code = [7, 8].map((line) => ({ line, text: `<b>${line}</b>` }));
    const comments = [{ line: 8, text: 'Why <b>?', code }];
    const [html, markdown] = renderBothFormats('ada', { comments });
    expect(html).toContain('<mark>8  &lt;b&gt;8&lt;/b&gt;</mark></pre><p>Why &lt;b&gt;?</p>');
    expect(markdown).toContain('8  <b>8</b>\n```\n\n> Line 8: Why &lt;b>?');
  });
});

it('the class mean and histogram only count students who have a grade', () => {
  const summary = summarizeExercise(grades, rules.exercises[0]!, new TestTally());
  expect(summary).toMatchObject({ submitted: 2, meanPoints: 2 });
  const html = renderClassPage({
    gradebook: grades,
    exercises: [summary],
    links: new Map(),
    generatedAtMs: 0,
    inProgressJobs: new Set(),
  });
  expect(html).toMatch(/Due \d+ \w+ 19\d\d, .*Generated on \d+ \w+ 19\d\d, /);
  expect(html).toContain('<b>2.0 of 10</b>mean points');
  expect(html).toContain('<b>1</b>excused');
  expect(html).toContain('<b>1</b>late');
  expect(html).toContain('20–29 percent: 1;');
  expect(html).toContain('0–9 percent: 0;');
  expect(html).toContain('<td class="number" data-sort="-1">excused</td>');
});
