import type { Exercise } from '../../exercises/index.ts';
import { courseVersion, type ResultRecord, readSources } from '../../grader/index.ts';
import { sum } from '../../platform/index.ts';
import { decodeText } from '../../text/index.ts';
import { isUntouchedProject } from '../intake/project-files.ts';
import type { Job, TryResult } from '../store/job-queue.ts';

const unstarted = { kind: 'missing', message: 'the project has no controller yet', at: null };

/** Grades a final project whose submission is stored in `root`. */
export async function gradeProject(exercise: Exercise, job: Job, root: string): Promise<TryResult> {
  const files = readSources(root, job.file);
  const script = files.get(job.file);
  if (!script) return { failure: "the class's copy of the project is missing" };
  if (isUntouchedProject(decodeText(script), files.keys()))
    return { record: { ...createEmptyRecord(exercise, job), problem: unstarted } };
  const reason = 'projects are marked by hand. Set its points with `class mark`';
  return { record: createEmptyRecord(exercise, job), hold: { reason, isRetried: true } };
}

function createEmptyRecord({ id, points }: Exercise, job: Job): ResultRecord {
  return {
    format: 'course/result/v1',
    exercise: id,
    submission: { file: job.file, hash: job.id },
    suite: { hash: job.suite },
    course: { version: courseVersion },
    sandbox: 'process',
    seed: 0,
    status: 'failed',
    problem: null,
    typeErrors: null,
    points: 0,
    maxPoints: sum(Object.values(points)),
    groups: Object.entries(points).map(([group, worth]) => ({ group, earned: 0, worth })),
    durationMs: 0,
    boxesEnded: 0,
    tests: [],
  };
}
