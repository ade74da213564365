import { courseVersion } from '../../grader/index.ts';
import { addTo } from '../../platform/index.ts';
import type { Gradebook } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import type { StoredLearner } from '../store/read-rows.ts';
import { type Fingerprint, fingerprinter, solutionFingerprints } from './fingerprint.ts';

/** Learners whose files for an exercise have the same tokens. */
export interface Copies {
  readonly exercise: string;
  readonly learners: readonly StoredLearner[];
  /** Whether one of the course's own solutions has these tokens too. */
  readonly isSolution: boolean;
}

/** By job. A job's file never changes, so the class keeps them, and reads each file once. */
type Fingerprints = Record<string, Fingerprint>;

/** Finds the files that count and equal a solution of the course, or the file of a learner outside the team. */
export async function findCopies(course: OpenedClass, grades: Gradebook): Promise<Copies[]> {
  const fingerprints = await takeFingerprints(course);
  return grades.rules.exercises.flatMap(({ id: exercise }) => {
    const sets = new Map<string, StoredLearner[]>();
    for (const [learner, job] of listJobs(grades, exercise)) {
      const fingerprint = fingerprints[job];
      if (fingerprint) addTo(sets, fingerprint, learner);
    }
    if (sets.size === 0) return [];
    const solutions = solutionFingerprints(course.exercise(exercise));
    return [...sets]
      .map(([print, learners]) => ({ exercise, learners, isSolution: solutions.has(print) }))
      .filter(({ learners, isSolution }) => isSolution || countTeams(learners) > 1);
  });
}

/** How many teams or lone learners these are. */
export function countTeams(learners: readonly Pick<StoredLearner, 'id' | 'group'>[]): number {
  return new Set(learners.map(({ id, group }) => group || `alone ${id}`)).size;
}

/** The fingerprints of all attempts. Only the files of new jobs are read. */
export async function takeFingerprints(course: OpenedClass): Promise<Fingerprints> {
  const { book } = course.store;
  const before = await book.fact('fingerprints');
  const kept: Fingerprints = JSON.parse(before ?? '{}')[courseVersion] ?? {};
  const now: Fingerprints = {};
  const takers: Record<string, (text: string) => Fingerprint> = {};
  for (const { id, exercise } of await book.jobs())
    if (id in kept) now[id] = kept[id] ?? null;
    else {
      // A file that is no longer in the folder must not stop the report.
      const text = await course.readHandedIn(id).catch(() => null);
      takers[exercise] ??= fingerprinter(course.exercise(exercise));
      if (text !== null) now[id] = takers[exercise](text);
    }
  const after = JSON.stringify({ [courseVersion]: now });
  if (after !== before) await book.setFact('fingerprints', after);
  return now;
}

function listJobs({ rows }: Gradebook, exercise: string): [StoredLearner, job: string][] {
  return rows.flatMap(({ learner, cells }): [StoredLearner, string][] => {
    const job = cells.find((cell) => cell.exercise === exercise)?.job;
    return job ? [[learner, job]] : [];
  });
}
