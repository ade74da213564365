import type { Exercise } from '../../exercises/index.ts';
import type { SandboxStrength } from '../../grader/hosting.ts';
import { loadSuiteCode } from '../../grader/hosting.ts';
import { courseVersion } from '../../grader/index.ts';
import type { Job } from '../store/job-queue.ts';

/** What a class asks of all who grade it, so that they come to the same verdicts. */
export interface ClassDemand {
  /** The version of the course. */
  readonly course: string;
  readonly sandbox: 'required' | 'auto' | 'none';
}

/** This computer must not grade a class, because its verdicts could be others. The message says why. */
export class ClassRefused extends Error {
  override readonly name = 'ClassRefused';
}

/** Throws ClassRefused where this computer differs from what the class demands. */
export function examineDemand({ course, sandbox }: ClassDemand, strength: SandboxStrength): void {
  if (course !== courseVersion)
    throw new ClassRefused(
      `it uses version ${course} of the course, but this computer has ${courseVersion}. Install version ${course} here.`,
    );
  if (sandbox === 'required' && strength !== 'bubblewrap')
    throw new ClassRefused(
      "it requires the bubblewrap sandbox, which doesn't work here. Run `npx course doctor` to see why.",
    );
}

/** Throws ClassRefused for a job whose tests are not those of this computer. */
export async function examineJob(
  { exercise: id, suite }: Job,
  exercises: ReadonlyMap<string, Exercise>,
): Promise<void> {
  const exercise = exercises.get(id);
  if (!exercise)
    throw new ClassRefused(`it includes the exercise ${id}, which isn't in this course.`);
  if ((await loadSuiteCode(id, exercise.answerKey)).hash === suite) return;
  throw new ClassRefused(
    `the tests for ${id} are different here. Install the same course as on the computer that created the class. If the class has custom tests, pass its assignment: --assignment FILE`,
  );
}
