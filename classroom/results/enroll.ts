import type { Exercise } from '../../exercises/index.ts';
import {
  type LearnerSubmissions,
  type LoadedAttempt,
  listUploadTimes,
} from '../authors/attempts/class-submissions.ts';
import {
  describeAttemptProblems,
  describeUnrelatedFiles,
} from '../authors/attempts/describe-attempt.ts';
import { collectEvidence, findSubmissionTime } from '../authors/attempts/evidence.ts';
import {
  type ExerciseFileResult,
  findExerciseFiles,
  hasOnlyUnrelatedFiles,
} from '../authors/attempts/find-exercise-files.ts';
import { describeOtherAssignment } from '../authors/attempts/other-assignment.ts';
import { describeOutdatedOverrides } from '../authors/attempts/outdated-overrides.ts';
import type { StoredTimeLookup } from '../authors/attempts/resolve-submission-times.ts';
import { saveUploadHistory } from '../authors/attempts/upload-history.ts';
import { settleOverrides } from '../authors/authorship/settle-changes.ts';
import type { Findings } from '../authors/read-class/findings.ts';
import {
  loadStoredClass,
  type ReadClassOptions,
  readClass,
} from '../authors/read-class/read-class.ts';
import type { Assignment } from '../inputs/assignment/assignment.ts';
import { isSameZone } from '../inputs/assignment/time-zone.ts';
import { getAttemptNumber } from '../store/attempts.ts';
import type { ClassData } from '../store/class-data.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { NewJob } from '../store/job-queue.ts';
import type { StoredLearner, StoredWork } from '../store/parse-rows.ts';
import { type Question, toStoredQuestions } from '../store/questions.ts';
import { isMarkedLate } from '../uploads/times/time-evidence.ts';
import type { UploadTime } from '../uploads/times/upload-time.ts';
import { hashBytes } from '../uploads/unpacking/hash-tree.ts';
import { graderVersion } from './grading/grader-version.ts';
import { loadSuiteHash } from './grading/suite-hash.ts';

/** Where to find a class's submissions, and the assignment to grade them against. */
export interface ClassInput extends ReadClassOptions {
  /** Called before anything is stored. Throws to reject the input, or returns how to save it. */
  readonly accept?: (data: EnrollmentData) => Promise<(data: ClassData) => Promise<void>>;
}

/** Everything that an enrollment has read. */
export interface EnrollmentData {
  readonly submitted: readonly LearnerSubmissions[];
  readonly learners: readonly StoredLearner[];
  readonly works: readonly StoredWork[];
  readonly findings: Findings;
  /** The last run's work by those who are still in the class, under this run's student ids. */
  readonly previousWorks: readonly StoredWork[];
}

/** The result of enrolling, including the findings to report to the teacher. */
export interface Enrolled extends Findings {
  readonly learners: number;
}

/**
 * Imports every learner's submissions without grading them. It stores a work record for each
 * learner, exercise and attempt (one upload), and queues a grading job for each record that has a
 * file. Nothing is stored until `input.accept` has approved the result.
 */
export async function enroll(store: ClassStore, input: ClassInput): Promise<Enrolled> {
  const { assignment, trees } = input;
  const storedTimes = await readStoredTimes(store.data, assignment);
  const stored = await loadStoredClass(store, trees);
  const { submitted, findings, change, history } = await readClass(input, stored, storedTimes);
  const { learners, works, jobs } = await createRows(submitted.learners, assignment);
  const previousWorks = (await store.data.works())
    .filter(({ learner }) => !change.hasLeft(learner))
    .map((work) => ({
      ...work,
      learner: change.getCurrentId(work.learner),
    }));
  const saveInput = await input.accept?.({
    submitted: submitted.learners,
    learners,
    works,
    findings,
    previousWorks,
  });
  await store.queue.put(jobs);
  return store.data.transaction(async (data) => {
    await saveInput?.(data);
    await change.save(data);
    await data.enroll(learners, works);
    await data.saveAuthors(submitted.authors);
    await saveUploadHistory(data, submitted.learners, history);
    const evidence = submitted.learners.map(
      (learner) => [learner.person.id, collectEvidence(learner, assignment)] as const,
    );
    await data.facts.set('evidence', evidence);
    await data.facts.set('entries', submitted.learners.map(listEntries));
    await saveQuestions(data, findings.questions);
    await data.facts.set('not matched', findings.notMatched);
    const overrides = settleOverrides(await data.listCurrentChanges('overrides')).active;
    const notes = [
      ...findings.notes,
      ...describeOutdatedOverrides(overrides, previousWorks, works),
    ];
    await data.facts.set('notes', notes);
    return { learners: learners.length, ...findings, notes };
  });
}

/** What to store for some learners, and the jobs that grade their work. */
export interface EnrollmentRows {
  readonly learners: readonly StoredLearner[];
  readonly works: readonly StoredWork[];
  readonly jobs: readonly NewJob[];
}

export async function createRows(
  submitted: readonly LearnerSubmissions[],
  assignment: Assignment,
): Promise<EnrollmentRows> {
  const suites = await loadSuiteHashes(assignment);
  const exercises = assignment.exercises.map(({ exercise }) => exercise);
  const ids = exercises.map(({ id }) => id);
  const learners = submitted.map((learner) => toStoredLearner(learner, assignment));
  const works: StoredWork[] = [];
  const jobs = new Map<string, NewJob>();
  for (const learner of submitted) {
    const files = new Map(
      learner.attempts.map((attempt) => [attempt, findExerciseFiles(attempt, ids)]),
    );
    const hasOnlyUnrelated = hasOnlyUnrelatedFiles(learner.attempts, ids);
    const times = listUploadTimes(learner, assignment);
    for (const exercise of exercises) {
      const context = { files, times, hasOnlyUnrelated, suite: suites.get(exercise.id)! };
      for (const [work, job] of createWorks(learner, exercise, context)) {
        works.push(work);
        if (job) jobs.set(job.id, job);
      }
    }
  }
  return { learners, works, jobs: [...jobs.values()] };
}

/**
 * Returns the names of a learner's files and folders in the download. They contain the platform's
 * account ids, which are needed to send feedback back.
 */
function listEntries({ person, submissions }: LearnerSubmissions): [id: string, names: string[]] {
  return [person.id, submissions.flatMap(({ names }) => names)];
}

export async function saveQuestions(
  data: ClassData,
  questions: readonly Question[],
): Promise<void> {
  const before = await data.facts.get('questions');
  const decisions = (await data.adjustments.list('decisions')).length;
  // The gradebook derives that one, because marks and merges change it too.
  const stored = questions.filter(({ about }) => about !== 'authors');
  await data.facts.set('questions', toStoredQuestions(stored, before, decisions));
}

/**
 * Returns a lookup for the stored times of earlier submissions. A time is only reused if the whole
 * submission is unchanged.
 */
export async function readStoredTimes(
  data: ClassData,
  assignment: Assignment,
): Promise<StoredTimeLookup> {
  const rules = await data.facts.get('rules');
  const hasNewZone = !isSameZone(rules?.clockZone, assignment.clockZone, assignment.dueMs ?? 0);
  const learners = new Map((await data.learners()).map((learner) => [learner.id, learner]));
  const works = new Map(
    (await data.works()).map((work) => [`${work.learner}\n${getAttemptNumber(work)}`, work]),
  );
  const evidence = new Map(await data.facts.get('evidence'));
  return ({ history }, attempt) => {
    const id = history?.owner?.id ?? '';
    // Uploads that are kept or added change the other attempts' numbers.
    const known =
      history?.uploads.find(
        ({ key, name, upload }) =>
          key === attempt.key && name === attempt.name && upload === attempt.upload,
      ) ?? history?.uploads.find(({ key }) => key === attempt.key);
    const { number } = known ?? attempt;
    const learner = learners.get(id);
    if (!learner || (!known && (history?.uploads.length || learner.tree !== attempt.contents.tree)))
      return null;
    const stored = works.get(`${id}\n${number}`) ?? {};
    const { ms, source } = findSubmissionTime(stored, learner, evidence.get(id));
    // Don't reuse a time that the teacher supplied, so that it disappears when they withdraw it.
    // An archive's time may have been read in a zone that the teacher has since corrected.
    return source === 'teacher' || (source === 'archive' && hasNewZone) ? null : ms;
  };
}

function toStoredLearner(
  { person, inRoster, attempts, possibleMatches }: LearnerSubmissions,
  assignment: Assignment,
): StoredLearner {
  const assigned = assignment.exercises.map(({ exercise }) => exercise);
  const exercises = assigned.map(({ id }) => id);
  const times = listUploadTimes({ person, attempts }, assignment);
  const { id, name, email, group, extension, excused } = person;
  const last = attempts.at(-1);
  return {
    id,
    name,
    email,
    group,
    extension,
    excused,
    inRoster,
    entry: last?.path ?? null,
    kind: last?.kind ?? null,
    tree: last?.contents.tree || null,
    // An attempt without a time would fall back to this one.
    submittedMs: times.every(({ ms }) => ms !== null) ? (times.at(-1)?.ms ?? null) : null,
    problem: findGradingProblem(attempts, inRoster && possibleMatches.length > 0),
    // Learners see these remarks, so they must not name anyone else.
    remarks: [
      ...new Set([
        ...describeOtherAssignment(attempts, assignment.title, assigned),
        ...attempts.flatMap((attempt) => [
          ...attempt.contents.remarks,
          ...(attempt.contents.problem === null ? describeAttemptProblems(attempt, exercises) : []),
        ]),
        ...(last && hasOnlyUnrelatedFiles(attempts, exercises)
          ? [describeUnrelatedFiles(last, exercises)]
          : []),
      ]),
    ],
  };
}

/**
 * Returns why none of a learner's attempts can be graded. Returns null if one can, or if there are
 * none.
 */
function findGradingProblem(
  attempts: readonly LoadedAttempt[],
  isAmbiguous: boolean,
): string | null {
  if (isAmbiguous) return "it's unclear which submission is theirs";
  return attempts.every(({ contents }) => contents.problem !== null)
    ? (attempts.at(-1)?.contents.problem ?? null)
    : null;
}

interface WorkContext {
  readonly suite: string;
  readonly times: readonly UploadTime[];
  /** The file that each attempt has for each exercise. */
  readonly files: ReadonlyMap<LoadedAttempt, ReadonlyMap<string, ExerciseFileResult>>;
  /** Whether the learner submitted something, but none of it belongs to the assignment. */
  readonly hasOnlyUnrelated: boolean;
}

/** Returns one work record per attempt at an exercise, each with the job that grades it, if any. */
function createWorks(
  { person, attempts, possibleMatches }: LearnerSubmissions,
  exercise: Exercise,
  context: WorkContext,
): [StoredWork, NewJob | null][] {
  const key = { learner: person.id, exercise: exercise.id };
  if (attempts.length === 0) {
    const missing = possibleMatches.length > 0 ? 'not-gradable' : 'not-submitted';
    return [[{ ...key, job: null, missing }, null]];
  }
  return attempts.map((attempt, index) => {
    const { number = 1, evidence } = attempt;
    const late = isMarkedLate(evidence) ?? null;
    const base = { ...key, attempt: number, submittedMs: context.times[index]!.ms, late };
    const fileResult = context.files.get(attempt)!.get(exercise.id)!;
    if ('missing' in fileResult) {
      const missing = context.hasOnlyUnrelated ? 'not-gradable' : fileResult.missing;
      return [{ ...base, job: null, missing }, null];
    }
    const job = createJob(exercise, attempt, fileResult.file, context.suite);
    return [{ ...base, job: job.id, missing: null }, job];
  });
}

/** Hashes everything that determines a verdict, so that identical files are only graded once. */
export function getJobId(solutionHash: string, exercise: string, suite: string): string {
  return hashBytes([solutionHash, exercise, suite, graderVersion].join('\n')).slice(0, 32);
}

/** A job's `tree` is the hash of all of an attempt's files. */
function createJob(
  exercise: Exercise,
  { contents, matches }: LoadedAttempt,
  file: string,
  suite: string,
): NewJob {
  const submission = matches.hashes.get(exercise.id)!;
  const id = getJobId(submission, exercise.id, suite);
  return { id, exercise: exercise.id, tree: contents.tree, file, suite };
}

async function loadSuiteHashes({ exercises }: Assignment): Promise<ReadonlyMap<string, string>> {
  const hashes = new Map<string, string>();
  for (const { exercise } of exercises) hashes.set(exercise.id, await loadSuiteHash(exercise));
  return hashes;
}
