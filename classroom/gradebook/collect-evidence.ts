import { groupBy } from '../../platform/index.ts';
import type { Assignment } from '../assignment/assignment.ts';
import { type LearnerSubmissions, listUploadTimes } from '../discovery/class-submissions.ts';
import type { ClassData } from '../store/class-data.ts';
import type { StoredWork } from '../store/parse-rows.ts';
import { describeTime } from '../times/wording.ts';
import type { Evidence } from './evidence.ts';
import { noteMarkedWork } from './marked-work.ts';

/**
 * Collects these students' evidence, by id. Call it after resolving the submission times.
 * `getCurrentId` translates the last run's ids, which `previousWorks` must no longer use.
 */
export async function collectEvidence(
  data: ClassData,
  learners: readonly LearnerSubmissions[],
  assignment: Assignment,
  previousWorks: readonly StoredWork[],
  getCurrentId: (id: string) => string = (id) => id,
): Promise<[string, Evidence][]> {
  const stored = await data.facts.get('evidence');
  const known = new Map(stored.map(([id, { marked }]) => [getCurrentId(id), marked]));
  const overrides = groupBy(await data.adjustments.list('overrides'), ({ learner }) => learner);
  const works = groupBy(previousWorks, ({ learner }) => learner);
  return learners.map((learner) => {
    const { id } = learner.person;
    const marked = noteMarkedWork(
      known.get(id) ?? [],
      overrides.get(id) ?? [],
      works.get(id) ?? [],
    );
    return [id, { ...describeSources(learner, assignment), ...(marked.length > 0 && { marked }) }];
  });
}

function describeSources(
  { person, attempts }: LearnerSubmissions,
  assignment: Assignment,
): Evidence {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const times = listUploadTimes({ person, attempts }, assignment);
  return {
    attempts: attempts.map((attempt, index) => ({
      time: describeTime(times[index]!),
      stubs: exercises.filter((id) => attempt.matches.untouched.has(id)),
    })),
    extension: person.sources?.extension ?? 'the roster',
    excused: person.sources?.excused ?? 'the roster',
  };
}
