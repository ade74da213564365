import { posix } from 'node:path';
import {
  courseVersion,
  gradeProject,
  type ProjectRequest,
  type ResultRecord,
  readSources,
} from '../../../grader/index.ts';
import { sum } from '../../../platform/index.ts';
import { decodeText } from '../../../text/index.ts';
import type { AssignedProject } from '../../inputs/assignment/project.ts';
import type { Job, TryResult } from '../../store/job-queue.ts';
import { isUntouchedProject } from '../../uploads/unpacking/project-files.ts';

/**
 * Grades a final project whose submission is stored in `root`. That takes minutes, so it stops at
 * once if the signal aborts, and returns null.
 */
export async function gradeProjectJob(
  project: AssignedProject,
  job: Job,
  root: string,
  { signal, onProgress }: Pick<ProjectRequest, 'signal' | 'onProgress'>,
): Promise<TryResult | null> {
  const sources = readSources(root, job.file);
  const script = sources.get(job.file);
  if (!script) return { failure: "the class's copy of the project is missing" };
  if (isUntouchedProject(decodeText(script), sources.keys()))
    return { record: createUnstartedRecord(project, job) };
  const dir = posix.dirname(job.file);
  const files = new Map(
    Array.from(sources, ([path, content]) => [posix.relative(dir, path), content]),
  );
  try {
    const { packagesDir } = project;
    const { record, hold } = await gradeProject({ files, packagesDir, signal, onProgress });
    if (!hold) return { record };
    return { record, hold: { reason: summarizeHold(hold.message, record), isRetried: hold.retry } };
  } catch (error) {
    if (signal?.aborted) return null;
    throw error;
  }
}

/** The record keeps the whole message, whose other lines say what to do. */
function summarizeHold(message: string, { tests }: ResultRecord): string {
  const headline = message.split('\n')[0]!.replace(/^./, (letter) => letter.toLowerCase());
  const passed = tests.filter(({ status }) => status === 'passed').length;
  const stages = passed > 0 ? ` It passed ${passed} of ${tests.length} stages` : '';
  return `${headline}${stages}`.replace(/[.:]$/, '');
}

function createUnstartedRecord({ id, points }: AssignedProject, job: Job): ResultRecord {
  return {
    format: 'course/result/v1',
    exercise: id,
    submission: { file: job.file, hash: job.id },
    suite: { hash: job.suite },
    course: { version: courseVersion },
    sandbox: 'process',
    seed: 0,
    status: 'failed',
    problem: { kind: 'unstarted', message: 'The project has no controller yet.', at: null },
    typeErrors: null,
    points: 0,
    maxPoints: sum(Object.values(points)),
    groups: Object.entries(points).map(([group, worth]) => ({ group, earned: 0, worth })),
    durationMs: 0,
    boxesEnded: 0,
    tests: [],
  };
}
