// A newer version of the course may read, date or grade the same upload differently. Only
// `class grade` applies that, so adding work has to carry over what the class already has.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hashSolution, openSourceTree } from '../../grader/index.ts';
import type { LearnerSubmissions, LoadedAttempt } from '../authors/attempts/class-submissions.ts';
import type { ReadClassOptions } from '../authors/read-class/read-class.ts';
import type { ClassData } from '../store/class-data.ts';
import type { NewJob } from '../store/job-queue.ts';
import type { StoredWork } from '../store/parse-rows.ts';
import { findUpload, identifyUpload } from '../uploads/times/upload-record.ts';
import { type EnrollmentRows, getJobId } from './enroll.ts';

interface KeepOptions extends Pick<ReadClassOptions, 'assignment' | 'trees'> {
  readonly data: ClassData;
  /** The class's work before this change. */
  readonly enrolled: readonly StoredWork[];
  /** The keys of the uploads that work was ever added from, which hides it there. */
  readonly takenFrom: ReadonlySet<string>;
}

/** Takes the rows that a full run would store, and restores the results of unchanged solutions. */
export async function keepResults(
  rows: EnrollmentRows,
  learners: readonly LearnerSubmissions[],
  options: KeepOptions,
): Promise<EnrollmentRows> {
  const works: StoredWork[] = [];
  for (const work of rows.works) {
    const learner = learners.find(({ person }) => person.id === work.learner)!;
    const job = rows.jobs.find(({ id }) => id === work.job);
    works.push(await keepResult(work, job, learner, options));
  }
  // Undated work would fall back to its student's time.
  const undated = new Set(works.flatMap((one) => (one.submittedMs === null ? one.learner : [])));
  return {
    learners: rows.learners.map((one) =>
      undated.has(one.id) ? { ...one, submittedMs: null } : one,
    ),
    works,
    jobs: rows.jobs.filter(({ id }) => works.some(({ job }) => job === id)),
  };
}

/** Gives a student's uploads the evidence for their times that they were graded with. */
export function keepDates(learner: LearnerSubmissions): LearnerSubmissions {
  const attempts = learner.attempts.map((attempt) => {
    const known = findUpload(learner.history?.uploads ?? [], identifyUpload(attempt));
    if (attempt.origin === 'added' || (!known && learner.history?.uploads.length)) return attempt;
    // An upload that was never compared with earlier ones has its own time, even for the same code.
    const unchangedSince = known?.unchangedSince && attempt.unchangedSince;
    return { ...attempt, evidence: known?.evidence ?? attempt.evidence, unchangedSince };
  });
  return { ...learner, attempts };
}

async function keepResult(
  work: StoredWork,
  job: NewJob | undefined,
  learner: LearnerSubmissions,
  options: KeepOptions,
): Promise<StoredWork> {
  const attempt = learner.attempts.find(({ number }) => number === work.attempt);
  if (!attempt) return work;
  const enrolled = options.enrolled.filter((one) => one.learner === work.learner);
  const number = findEnrolledNumber(attempt, learner, enrolled);
  const before = enrolled.filter((one) => one.attempt === number);
  const previous = before.find(({ exercise }) => exercise === work.exercise);
  // An upload without any exercise only awaits the teacher until the student has other work.
  if (previous && before.some(({ job }) => job) && !dependsOnAdditions(attempt, work, options))
    return { ...previous, attempt: attempt.number! };
  if (!job) return work;
  // Taking work back reveals the upload that it hid, whose records were archived.
  const archived =
    attempt.origin === 'added' ? [] : await options.data.formerWorks(work.learner, work.exercise);
  const current = enrolled.filter(({ exercise }) => exercise === work.exercise);
  const candidates = [...archived, ...current, previous].flatMap((one) => one?.job ?? []);
  return { ...work, job: await chooseJob(job, candidates.reverse(), options) };
}

/** Returns the number that an attempt had before this change, if it was enrolled. */
function findEnrolledNumber(
  attempt: LoadedAttempt,
  { attempts, history }: LearnerSubmissions,
  enrolled: readonly StoredWork[],
): number | undefined {
  if (history?.uploads.length) return findUpload(history.uploads, identifyUpload(attempt))?.number;
  // Without a record of the uploads, only their order identifies them.
  const uploads = attempts.filter(({ origin }) => origin !== 'added');
  const hasSameCount = new Set(enrolled.map((one) => one.attempt)).size === uploads.length;
  return hasSameCount && uploads.includes(attempt) ? uploads.indexOf(attempt) + 1 : undefined;
}

/** A stub only counts as long as there's no work for its exercise. */
function dependsOnAdditions(
  { origin, key, matches }: LoadedAttempt,
  { exercise }: StoredWork,
  { takenFrom }: KeepOptions,
): boolean {
  return origin === 'added' || takenFrom.has(key!) || matches.untouched.has(exercise);
}

/** Returns the first candidate with the same solution if `job` would grade that differently. */
async function chooseJob(
  job: NewJob,
  candidates: readonly string[],
  { data, assignment, trees }: KeepOptions,
): Promise<string> {
  const { isSameSolution } = await import('../uploads/unpacking/exercise-files/same-solution.ts');
  const { exercise } = assignment.exercises.find((one) => one.exercise.id === job.exercise)!;
  const open = ({ tree }: NewJob) => openSourceTree(join(trees, tree));
  const read = (one: NewJob) => open(one).readSolution(one.file, { runtimeOnly: true });
  for (const id of candidates) {
    if (id === job.id) break;
    const earlier = (await data.raw.getJob(id))!;
    if (!existsSync(join(trees, earlier.tree))) continue;
    if (!(await isSameSolution(read(earlier), read(job), exercise))) continue;
    // With the same tests, a job of its own earns the same, and shows the file's new comments.
    const idNow = getJobId(hashSolution(open(earlier), earlier.file), job.exercise, job.suite);
    return idNow === id ? job.id : id;
  }
  return job.id;
}
