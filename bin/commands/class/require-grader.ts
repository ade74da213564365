import { ClassInputError } from '../../../classroom/index.ts';
import { getSandboxReport, verifyCompiler } from '../../../grader/index.ts';

/**
 * Checks up front what would make every grading fail. Throws ClassInputError if bubblewrap isn't
 * available, unless the teacher accepted weaker isolation with `--sandbox auto`.
 */
export async function requireGrader(sandbox: 'required' | 'auto'): Promise<void> {
  await verifyCompiler();
  const { strength, meaning, advice } = await getSandboxReport();
  if (sandbox === 'auto' || strength === 'bubblewrap') return;
  throw new ClassInputError(
    `Grading a class requires the bubblewrap sandbox. ${meaning}`,
    `${advice ? `Either ${advice}; or accept` : 'Accept'} weaker isolation with --sandbox auto, which lets a submission read any file that you can.`,
  );
}
