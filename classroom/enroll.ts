import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../exercises/index.ts';
import { loadSuiteCode } from '../grader/hosting.ts';
import { courseVersion } from '../grader/index.ts';
import type { Assignment } from './assignment/assignment.ts';
import type { LearnerSubmissions, LoadedAttempt } from './discovery/class-submissions.ts';
import { describeAttemptProblems, describeUnrelatedFiles } from './discovery/describe-attempt.ts';
import { type DiscoveryOptions, discoverSubmissions } from './discovery/discover-submissions.ts';
import {
  type ExerciseFileResult,
  findExerciseFiles,
  hasOnlyUnrelatedFiles,
} from './discovery/find-exercise-files.ts';
import { type Findings, listFindings } from './discovery/findings.ts';
import {
  listUncertainTimes,
  resolveSubmissionTimes,
  type StoredTimeLookup,
} from './discovery/resolve-submission-times.ts';
import { followNames } from './follow-names.ts';
import { getAttemptNumber } from './gradebook/attempts.ts';
import { collectEvidence, findSubmissionTime, parseEvidence } from './gradebook/evidence.ts';
import { applyManualExtensions, getActiveExtensions } from './gradebook/extensions.ts';
import { toStoredQuestions } from './gradebook/questions.ts';
import { hashBytes } from './intake/hash-tree.ts';
import type { AttemptContents } from './intake/ingest-attempt.ts';
import type { ClassData } from './store/class-data.ts';
import type { ClassStore } from './store/class-store.ts';
import type { NewJob } from './store/job-queue.ts';
import type { StoredLearner, StoredWork } from './store/parse-rows.ts';

/** Where a class's work comes from, and what counts. */
export interface ClassInput extends DiscoveryOptions {
  readonly assignment: Assignment;
  /** Called when all is read and nothing is stored yet. It can refuse by throwing. */
  readonly accept?: (found: Found) => Promise<void>;
}

/** What a run has read. */
export interface Found {
  readonly learners: readonly StoredLearner[];
  readonly works: readonly StoredWork[];
  readonly findings: Findings;
}

/** What enrolling found that the teacher should hear of. */
export interface Enrolled extends Findings {
  readonly learners: number;
}

/** Takes in what every learner handed in and puts what is new into the store; nothing is graded yet. */
export async function enroll(store: ClassStore, input: ClassInput): Promise<Enrolled> {
  const { assignment, trees } = input;
  const known = await readKnownTimes(store.data);
  const arrivals = resolveSubmissionTimes(
    await discoverSubmissions(input, assignment),
    assignment,
    known,
  );
  const suites = await suiteHashes(assignment);
  const exercises = assignment.exercises.map(({ exercise }) => exercise);
  const ids = exercises.map(({ id }) => id);
  const learners = arrivals.learners.map((learner) => describeLearner(learner, ids));
  const works: StoredWork[] = [];
  const jobs = new Map<string, NewJob>();
  for (const learner of arrivals.learners) {
    const files = new Map(
      learner.attempts.map((attempt) => [attempt, findExerciseFiles(attempt, ids)]),
    );
    const isLost = hasOnlyUnrelatedFiles(learner.attempts, ids);
    for (const exercise of exercises) {
      const kit = { trees, files, isLost, suite: suites.get(exercise.id)! };
      for (const [work, job] of worksOf(learner, exercise, kit)) {
        works.push(work);
        if (job) jobs.set(job.id, job);
      }
    }
  }
  const extensions = getActiveExtensions(await store.data.adjustments.extensions());
  const findings = listFindings(applyManualExtensions(arrivals, extensions), assignment);
  await input.accept?.({ learners, works, findings });
  await store.queue.put([...jobs.values()]);
  await store.data.enroll(learners, works);
  const evidence = arrivals.learners.map((one) => [one.person.id, collectEvidence(one, ids)]);
  await store.data.setMetadata('evidence', JSON.stringify(evidence));
  await store.data.setMetadata(
    'unsure times',
    JSON.stringify(listUncertainTimes(arrivals, assignment)),
  );
  await store.data.setMetadata('entries', JSON.stringify(arrivals.learners.map(listEntries)));
  await followNames(arrivals.learners, store.data.adjustments);
  await keepQuestions(store.data, findings);
  await store.data.setMetadata('notes', JSON.stringify(findings.notes));
  return { learners: learners.length, ...findings };
}

/** Feedback goes back by the numbers in these names. */
function listEntries({ person, submissions }: LearnerSubmissions): [id: string, names: string[]] {
  return [person.id, submissions.flatMap(({ names }) => names)];
}

async function keepQuestions(book: ClassData, { questions, notMatched }: Findings): Promise<void> {
  const before = JSON.parse((await book.getMetadata('questions')) ?? 'null');
  const decisions = (await book.adjustments.decisions()).length;
  await book.setMetadata(
    'questions',
    JSON.stringify(toStoredQuestions(questions, before, decisions)),
  );
  await book.setMetadata('not matched', JSON.stringify(notMatched));
}

/** When a class has taken in what it holds now. Only a submission that is the same as a whole has the same time. */
async function readKnownTimes(book: ClassData): Promise<StoredTimeLookup> {
  const learners = new Map((await book.learners()).map((learner) => [learner.id, learner]));
  const works = new Map(
    (await book.works()).map((work) => [`${work.learner}\n${getAttemptNumber(work)}`, work]),
  );
  const evidence = parseEvidence(await book.getMetadata('evidence'));
  return (id, { number, contents }) => {
    const learner = learners.get(id);
    if (!learner || learner.tree !== contents.tree) return null;
    const stored = works.get(`${id}\n${number}`) ?? {};
    const { ms, source } = findSubmissionTime(stored, learner, evidence.get(id));
    // A time that the teacher supplied is gone once they take it back.
    return source === 'teacher' ? null : ms;
  };
}

function describeLearner(
  { person, inRoster, attempts, possibleMatches }: LearnerSubmissions,
  exercises: readonly string[],
): StoredLearner {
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
    submittedMs: last?.time?.ms ?? null,
    problem: problemOf(attempts, inRoster && possibleMatches.length > 0),
    // Learners read these: they name nobody else.
    remarks: [
      ...new Set([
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

/** Why nothing of a learner's can be graded; null when something can, or when there is nothing. */
function problemOf(attempts: readonly LoadedAttempt[], inDoubt: boolean): string | null {
  if (inDoubt) return "it's unclear which submission is theirs";
  return attempts.every(({ contents }) => contents.problem !== null)
    ? (attempts.at(-1)?.contents.problem ?? null)
    : null;
}

interface WorkKit {
  readonly trees: string;
  readonly suite: string;
  /** What each attempt has for each exercise. */
  readonly files: ReadonlyMap<LoadedAttempt, ReadonlyMap<string, ExerciseFileResult>>;
  /** The learner handed in something, but nothing that counts. */
  readonly isLost: boolean;
}

/** A learner's works on an exercise, one for each attempt, each with the job that it needs. */
function worksOf(
  { person, attempts, possibleMatches }: LearnerSubmissions,
  exercise: Exercise,
  kit: WorkKit,
): [StoredWork, NewJob | null][] {
  const key = { learner: person.id, exercise: exercise.id };
  if (attempts.length === 0) {
    const missing = possibleMatches.length > 0 ? 'not-gradable' : 'not-submitted';
    return [[{ ...key, job: null, missing }, null]];
  }
  return attempts.map((attempt) => {
    const { number = 1, late = null, time } = attempt;
    const one = { ...key, attempt: number, submittedMs: time?.ms ?? null, late };
    const found = kit.files.get(attempt)!.get(exercise.id)!;
    if ('missing' in found) {
      const missing = kit.isLost ? 'not-gradable' : found.missing;
      return [{ ...one, job: null, missing }, null];
    }
    const job = newJob(exercise, attempt.contents, found.file, kit);
    return [{ ...one, job: job.id, missing: null }, job];
  });
}

function newJob(
  exercise: Exercise,
  work: AttemptContents,
  file: string,
  { trees, suite }: Pick<WorkKit, 'trees' | 'suite'>,
): NewJob {
  const text = readFileSync(join(trees, work.tree, file), 'utf8');
  const submission = importsOwnFiles(text) ? `${work.tree} ${file}` : work.files.get(file)!;
  const id = hashBytes([submission, exercise.id, suite, courseVersion].join('\n')).slice(0, 32);
  return { id, exercise: exercise.id, tree: work.tree, file, suite };
}

/** True when the text may import another file of the submission: then all of it decides the verdict. */
function importsOwnFiles(text: string): boolean {
  return /['"`]\.{1,2}\//.test(text);
}

async function suiteHashes({ exercises }: Assignment): Promise<ReadonlyMap<string, string>> {
  const hashes = new Map<string, string>();
  for (const { exercise } of exercises)
    hashes.set(exercise.id, (await loadSuiteCode(exercise.id, exercise.answerKey)).hash);
  return hashes;
}
