// Gathers the data for the teacher's class page and each learner's feedback, and passes it to the
// renderers in `outputs/pages/`. A job grades one file, so learners who submit identical files share one.
// Its record holds the test results.

import { isInProgress } from '../../grader/index.ts';
import { fillOutOptionInPage } from '../inputs/common/out-option.ts';
import { CommentedFiles } from '../points/adjustments/commented-files.ts';
import { listShortfalls } from '../points/adjustments/shortfalls.ts';
import {
  type ExerciseSummary,
  summarizeExercise,
  TestTally,
} from '../points/gradebook/class-summary.ts';
import type { Gradebook, GradebookRow } from '../points/gradebook/gradebook.ts';
import { readReportedGoals } from '../points/gradebook/reported-goals.ts';
import type { OpenedClass } from '../points/opened-class.ts';
import type { PageSources } from './page-sources.ts';
import { renderClassPage } from './pages/class-page.ts';
import { type ExerciseFeedback, type Feedback, formatFeedbackMarkdown } from './pages/feedback.ts';
import { renderFeedbackPage } from './pages/feedback-page.ts';
import { findCopies } from './similarity/copies.ts';

/** Renders the class page. */
export async function buildClassPage(
  course: OpenedClass,
  { grades, names, comments }: PageSources,
  generatedAtMs: number,
): Promise<string> {
  const { exercises, inProgressJobs } = await summarizeExercises(course, grades);
  const page = renderClassPage({
    gradebook: grades,
    exercises,
    inProgressJobs,
    lostComments: await comments.listLost(grades.rows),
    copies: await findCopies(course, grades),
    goals: await readReportedGoals(course.store.data, grades),
    notMatched: await course.store.data.facts.get('not matched'),
    notes: await course.store.data.facts.get('notes'),
    stopped: await course.listRunFailures(grades),
    shortfalls: await listShortfalls(course, grades),
    links: new Map(
      [...names].map(([id, name]) => [id, `feedback/${encodeURIComponent(name)}.html`]),
    ),
    generatedAtMs,
  });
  return fillOutOptionInPage(page, course.out);
}

/** Renders a learner's feedback as Markdown and as HTML. */
export async function buildFeedback(
  course: OpenedClass,
  { grades, comments }: PageSources,
  row: GradebookRow,
): Promise<{ readonly markdown: string; readonly page: string }> {
  const feedback = await gatherFeedback(course, grades, row, comments);
  return { markdown: formatFeedbackMarkdown(feedback), page: renderFeedbackPage(feedback) };
}

/**
 * Collects a learner's feedback: each exercise's grade, its comments, and its record as far as they
 * may see it.
 */
export async function gatherFeedback(
  course: OpenedClass,
  { rules, of }: Gradebook,
  row: GradebookRow,
  comments?: CommentedFiles,
): Promise<Feedback> {
  const commented = comments ?? (await CommentedFiles.read(course));
  const parts: ExerciseFeedback[] = [];
  for (const cell of row.cells)
    parts.push({
      exercise: course.exercise(cell.exercise),
      cell,
      record: await course.getLearnerRecord(cell.job),
      comments: await commented.place(row.learner.id, cell),
    });
  return { title: rules.title, row, of, parts };
}

/**
 * Summarizes each exercise and finds the jobs whose tests only wait for unimplemented steps.
 * Records are streamed, and each is read once.
 */
async function summarizeExercises(
  { store }: OpenedClass,
  grades: Gradebook,
): Promise<{ exercises: ExerciseSummary[]; inProgressJobs: ReadonlySet<string> }> {
  const learnerCounts = countLearnersByJob(grades);
  const inProgressJobs = new Set<string>();
  const exercises: ExerciseSummary[] = [];
  for (const column of grades.rules.exercises) {
    const tally = new TestTally();
    for await (const [job, record] of store.data.records(column.id)) {
      const learners = learnerCounts.get(job) ?? 0;
      if (learners === 0 || record.status === 'not-gradable') continue;
      tally.add(record, learners);
      if (isInProgress(record)) inProgressJobs.add(job);
    }
    exercises.push(summarizeExercise(grades, column, tally));
  }
  return { exercises, inProgressJobs };
}

/**
 * Counts the learners whose grade each job determines. Other attempts and excused learners are left
 * out of the statistics.
 */
function countLearnersByJob({ rows }: Gradebook): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { cells, excused } of rows) {
    for (const { job } of cells) {
      if (job !== null && !excused) counts.set(job, (counts.get(job) ?? 0) + 1);
    }
  }
  return counts;
}
