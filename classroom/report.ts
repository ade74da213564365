import { isInProgress } from '../grader/index.ts';
import { addTo } from '../platform/index.ts';
import { CommentedFiles } from './adjustments/commented-files.ts';
import { type ExerciseSummary, summarizeExercise, TestTally } from './gradebook/class-summary.ts';
import type { Gradebook, GradebookRow } from './gradebook/gradebook.ts';
import type { OpenedClass } from './opened-class.ts';
import type { PageSources } from './page-sources.ts';
import { renderClassPage, type SlowGrading } from './pages/class-page.ts';
import { type ExerciseFeedback, type Feedback, formatFeedbackMarkdown } from './pages/feedback.ts';
import { renderFeedbackPage } from './pages/feedback-page.ts';
import { findCopies } from './similarity/copies.ts';
import type { JobSummary } from './store/parse-rows.ts';

const slowestShown = 10;

/** The class's page. */
export async function makeClassPage(
  course: OpenedClass,
  { grades, names, comments, jobs: all }: PageSources,
  generatedAtMs: number,
): Promise<string> {
  const jobs = gradedJobs(all, grades);
  const { exercises, onlyWaiting: inProgressJobs } = await summaries(course, grades, jobs);
  return renderClassPage({
    gradebook: grades,
    exercises,
    inProgressJobs,
    slowest: slowest(jobs),
    lostComments: await comments.listLost(grades.rows),
    copies: await findCopies(course, grades),
    notMatched: JSON.parse((await course.store.data.getMetadata('not matched')) ?? '[]'),
    notes: JSON.parse((await course.store.data.getMetadata('notes')) ?? '[]'),
    stopped: await course.listStopped(grades),
    links: new Map(
      [...names].map(([id, name]) => [id, `feedback/${encodeURIComponent(name)}.html`]),
    ),
    generatedAtMs,
  });
}

/** A learner's feedback as Markdown and as a page. */
export async function makeFeedback(
  course: OpenedClass,
  { grades, comments }: PageSources,
  row: GradebookRow,
): Promise<{ readonly markdown: string; readonly page: string }> {
  const feedback = await gatherFeedback(course, grades, row, comments);
  return { markdown: formatFeedbackMarkdown(feedback), page: renderFeedbackPage(feedback) };
}

/** What a learner reads: the exercises as they count, with records as far as they may see them. */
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
      record: await course.recordOf(cell.job),
      comments: await commented.place(row.learner.id, cell),
    });
  return { title: rules.title, row, of, parts };
}

/** A job that was worked off, and the learners for whom it counts: other attempts are in no figure. */
interface GradedJob extends JobSummary {
  readonly learners: readonly string[];
}

function gradedJobs(jobs: readonly JobSummary[], grades: Gradebook): GradedJob[] {
  const learnersOf = jobLearners(grades);
  return jobs
    .filter(({ done, id }) => done && learnersOf.has(id))
    .map((job) => ({ ...job, learners: learnersOf.get(job.id)! }));
}

/** Each exercise summed up, and the jobs that only wait: records are read one at a time, once. */
async function summaries(
  { store }: OpenedClass,
  grades: Gradebook,
  jobs: readonly GradedJob[],
): Promise<{ exercises: ExerciseSummary[]; onlyWaiting: ReadonlySet<string> }> {
  const byId = new Map(jobs.map((job) => [job.id, job]));
  const onlyWaiting = new Set<string>();
  const exercises: ExerciseSummary[] = [];
  for (const column of grades.rules.exercises) {
    const tally = new TestTally();
    for await (const [job, record] of store.data.records(column.id)) {
      const learners = byId.get(job)?.learners.length ?? 0;
      if (learners === 0) continue;
      tally.add(record, learners);
      if (isInProgress(record)) onlyWaiting.add(job);
    }
    const own = jobs.filter(({ exercise }) => exercise === column.id);
    const durations = own.map(({ durationMs }) => durationMs);
    exercises.push(summarizeExercise(grades, column, durations, tally));
  }
  return { exercises, onlyWaiting };
}

function slowest(jobs: readonly GradedJob[]): SlowGrading[] {
  return jobs
    .filter(({ status }) => status !== null)
    .sort((a, b) => b.durationMs - a.durationMs)
    .slice(0, slowestShown)
    .map(({ exercise, durationMs, learners }) => ({ exercise, durationMs, learners }));
}

/** Job -> the learners it stands for; those who are excused are in no figure. */
function jobLearners({ rows }: Gradebook): ReadonlyMap<string, string[]> {
  const learners = new Map<string, string[]>();
  for (const { learner, cells, excused } of rows)
    for (const { job } of cells) if (job !== null && !excused) addTo(learners, job, learner.id);
  return learners;
}
