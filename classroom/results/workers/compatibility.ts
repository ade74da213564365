import type { Exercise } from '../../../exercises/index.ts';
import {
  getSandboxReport,
  type SandboxStrength,
  suggestIsolation,
} from '../../../grader/hosting.ts';
import { courseVersion } from '../../../grader/index.ts';
import { isProject } from '../../inputs/assignment/project.ts';
import type { Job } from '../../store/job-queue.ts';
import type { ClassRequirements } from '../../store/requirements.ts';
import { graderVersion, toCourseVersion } from '../grading/grader-version.ts';
import { loadSuiteHash } from '../grading/suite-hash.ts';

/**
 * Thrown when this machine must not grade a class because its verdicts might differ. The message
 * says why.
 */
export class IncompatibleWorkerError extends Error {
  override readonly name = 'ClassRefused';
}

/** Throws IncompatibleWorkerError if this machine doesn't meet the class's requirements. */
export function checkRequirements(
  { course, sandbox }: ClassRequirements,
  strength: SandboxStrength,
): void {
  if (course !== graderVersion) {
    // Two builds of one version only differ in the grader's revision.
    const versions = [course, graderVersion];
    const [theirs, ours] =
      toCourseVersion(course) === courseVersion ? versions : versions.map(toCourseVersion);
    throw new IncompatibleWorkerError(
      `it uses version ${theirs} of the course, but this computer has ${ours}. Install version ${theirs} here, or run \`class grade\` with ${ours}.`,
    );
  }
  if (sandbox === 'required' && strength !== 'bubblewrap')
    throw new IncompatibleWorkerError(
      `it requires the bubblewrap sandbox, which doesn't work here. ${suggestIsolation()}`,
    );
}

/** Throws IncompatibleWorkerError if this machine lacks a job's tests, or has different ones. */
export async function checkJobSuite(
  { exercise: id, suite }: Job,
  exercises: ReadonlyMap<string, Exercise>,
): Promise<void> {
  const exercise = exercises.get(id);
  if (isProject({ id })) checkProjectSetUp(exercise);
  if (!exercise)
    throw new IncompatibleWorkerError(
      `it includes the exercise ${id}, which isn't in this course.`,
    );
  if ((await loadSuiteHash(exercise)) === suite) return;
  throw new IncompatibleWorkerError(
    `the tests for ${id} are different here. Install the same course as on the computer that created the class. If the class has custom tests, pass its assignment: --assignment FILE`,
  );
}

/** Either problem would put a project on hold that another computer can grade. */
function checkProjectSetUp(project: Exercise | undefined): void {
  if (!project)
    throw new IncompatibleWorkerError(
      'it includes the final project. Install the packages in concierge/ next to its assignment, and pass that: --assignment FILE',
    );
  if (getSandboxReport().strength !== 'bubblewrap')
    throw new IncompatibleWorkerError(
      `its final project requires the bubblewrap sandbox, which doesn't work here. ${suggestIsolation()}`,
    );
}
