import { isDeepStrictEqual } from 'node:util';
import { courseVersion } from '../../../grader/index.ts';
import { createCoauthorCheck } from '../../authors/authorship/coauthors.ts';
import { formatIdentity } from '../../inputs/assignment/identity.ts';
import { tolerate } from '../../inputs/common/file-errors.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Gradebook } from '../../points/gradebook/gradebook.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { createFingerprinter, type Fingerprint, getSolutionFingerprints } from './fingerprint.ts';

/** Students whose files for an exercise have identical tokens. */
export interface Copies {
  readonly exercise: string;
  readonly learners: readonly StoredLearner[];
  /** Whether they also match one of the course's own solutions. */
  readonly isSolution: boolean;
}

/**
 * Keyed by job id. A job's file never changes, so fingerprints are cached in the class and each
 * file is read once.
 */
type Fingerprints = Record<string, Fingerprint>;

/** Increase the number when the same file gets another fingerprint, so that old ones aren't reused. */
const cacheKey = `${courseVersion} 2`;

/** Finds graded files that match a course solution or the file of a student outside the team. */
export async function findCopies(course: OpenedClass, grades: Gradebook): Promise<Copies[]> {
  const fingerprints = await updateFingerprints(course);
  const areCoauthors = createCoauthorCheck(await course.store.data.facts.get('authors'));
  return grades.rules.exercises.flatMap(({ id: exercise }) => {
    const sets = new Map<string, StoredLearner[]>();
    for (const [learner, job] of listJobs(grades, exercise)) {
      const fingerprint = fingerprints[job];
      if (fingerprint) sets.getOrInsert(fingerprint, []).push(learner);
    }
    if (sets.size === 0) return [];
    const solutions = getSolutionFingerprints(course.exercise(exercise));
    return [...sets]
      .map(([fingerprint, learners]) => ({
        exercise,
        learners,
        isSolution: solutions.has(fingerprint),
      }))
      .filter(
        ({ learners, isSolution }) => isSolution || !areCoauthors(learners.map(({ id }) => id)),
      );
  });
}

/** Describes one set of identical files in a line. */
export function describeCopies({ exercise, learners, isSolution }: Copies): string {
  return `${exercise}, identical to ${isSolution ? 'a course solution' : 'each other'}: ${formatNameList(learners.map(formatIdentity))}`;
}

/** Returns the fingerprints of all attempts, reading only the files of new jobs. */
export async function updateFingerprints(course: OpenedClass): Promise<Fingerprints> {
  const { data, isReadOnly } = course.store;
  const cached = (await data.facts.get('fingerprints'))[cacheKey] ?? {};
  const current: Fingerprints = {};
  const fingerprinters: Record<string, (text: string) => Fingerprint> = {};
  for (const { id, exercise } of await data.jobs()) {
    if (id in cached) current[id] = cached[id] ?? null;
    else {
      // A missing file must not prevent the report.
      const text = await course.readSolutionText(id).catch((error) => tolerate('missing', error));
      fingerprinters[exercise] ??= createFingerprinter(course.exercise(exercise));
      if (text !== null) current[id] = fingerprinters[exercise](text);
    }
  }
  if (!isReadOnly && !isDeepStrictEqual(current, cached))
    await data.facts.set('fingerprints', { [cacheKey]: current });
  return current;
}

/** Lists the students who have a file for an exercise, each with the job that counts. */
export function listJobs({ rows }: Gradebook, exercise: string): [StoredLearner, job: string][] {
  return rows.flatMap(({ learner, cells }): [StoredLearner, string][] => {
    const job = cells.find((cell) => cell.exercise === exercise)?.job;
    return job ? [[learner, job]] : [];
  });
}
