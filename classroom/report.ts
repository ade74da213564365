// Gathers the data for the teacher's class page and each learner's feedback, and passes it to the
// renderers in `pages/`. A job grades one file, so learners who submit identical files share one.
// Its record holds the test results.

import { isInProgress } from '../grader/index.ts';
import { addToGroup } from '../platform/index.ts';
import { CommentedFiles } from './adjustments/commented-files.ts';
import { type ExerciseSummary, summarizeExercise, TestTally } from './gradebook/class-summary.ts';
import type { Gradebook, GradebookRow } from './gradebook/gradebook.ts';
import { readReportedGoals } from './gradebook/reported-goals.ts';
import { listShortfalls } from './gradebook/shortfalls.ts';
import type { OpenedClass } from './opened-class.ts';
import type { PageSources } from './page-sources.ts';
import { renderClassPage, type SlowGrading } from './pages/class-page.ts';
import { type ExerciseFeedback, type Feedback, formatFeedbackMarkdown } from './pages/feedback.ts';
import { renderFeedbackPage } from './pages/feedback-page.ts';
import { findCopies } from './similarity/copies.ts';
import type { JobSummary } from './store/parse-rows.ts';

const maxSlowestJobs = 10;

/** Renders the class page. */
export async function buildClassPage(
  course: OpenedClass,
  { grades, names, comments, jobs: allJobs }: PageSources,
  generatedAtMs: number,
): Promise<string> {
  const jobs = listGradedJobs(allJobs, grades);
  const { exercises, inProgressJobs } = await summarizeExercises(course, grades, jobs);
  return renderClassPage({
    gradebook: grades,
    exercises,
    inProgressJobs,
    slowest: listSlowestJobs(jobs),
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
 * A finished job and the learners whose grade it determines. Other attempts are left out of the
 * statistics.
 */
interface GradedJob extends JobSummary {
  readonly learners: readonly string[];
}

function listGradedJobs(jobs: readonly JobSummary[], grades: Gradebook): GradedJob[] {
  const learnersByJob = groupLearnersByJob(grades);
  return jobs
    .filter(({ done, id }) => done && learnersByJob.has(id))
    .map((job) => ({ ...job, learners: learnersByJob.get(job.id)! }));
}

/**
 * Summarizes each exercise and finds the jobs whose tests only wait for unimplemented steps.
 * Records are streamed, and each is read once.
 */
async function summarizeExercises(
  { store }: OpenedClass,
  grades: Gradebook,
  jobs: readonly GradedJob[],
): Promise<{ exercises: ExerciseSummary[]; inProgressJobs: ReadonlySet<string> }> {
  const byId = new Map(jobs.map((job) => [job.id, job]));
  const inProgressJobs = new Set<string>();
  const exercises: ExerciseSummary[] = [];
  for (const column of grades.rules.exercises) {
    const tally = new TestTally();
    for await (const [job, record] of store.data.records(column.id)) {
      const learners = byId.get(job)?.learners.length ?? 0;
      if (learners === 0) continue;
      tally.add(record, learners);
      if (isInProgress(record)) inProgressJobs.add(job);
    }
    const exerciseJobs = jobs.filter(({ exercise }) => exercise === column.id);
    const durations = exerciseJobs.map(({ durationMs }) => durationMs);
    exercises.push(summarizeExercise(grades, column, durations, tally));
  }
  return { exercises, inProgressJobs };
}

function listSlowestJobs(jobs: readonly GradedJob[]): SlowGrading[] {
  return jobs
    .filter(({ status }) => status !== null)
    .sort((a, b) => b.durationMs - a.durationMs)
    .slice(0, maxSlowestJobs)
    .map(({ exercise, durationMs, learners }) => ({ exercise, durationMs, learners }));
}

/**
 * Maps each job to the learners that it counts for. Excused learners are left out of the
 * statistics.
 */
function groupLearnersByJob({ rows }: Gradebook): ReadonlyMap<string, string[]> {
  const learners = new Map<string, string[]>();
  for (const { learner, cells, excused } of rows)
    for (const { job } of cells)
      if (job !== null && !excused) addToGroup(learners, job, learner.id);
  return learners;
}
