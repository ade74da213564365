import { ClassInputError } from '../../../classroom/index.ts';
import { getSandboxReport } from '../../../grader/index.ts';

/**
 * Throws ClassInputError if bubblewrap isn't available, unless the teacher accepted weaker
 * isolation with `--sandbox auto`.
 */
export async function requireSandbox(sandbox: 'required' | 'auto'): Promise<void> {
  const { strength, meaning, advice } = await getSandboxReport();
  if (sandbox === 'auto' || strength === 'bubblewrap') return;
  throw new ClassInputError(
    `Grading a class requires the bubblewrap sandbox. ${meaning}`,
    `${advice ? `Either ${advice}; or accept` : 'Accept'} weaker isolation with --sandbox auto, which lets a submission read any file that you can.`,
  );
}
