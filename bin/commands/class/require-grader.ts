import { ClassInputError } from '../../../classroom/index.ts';
import { getSandboxReport, suggestIsolation, verifyCompiler } from '../../../grader/index.ts';

const weakerSandboxOffer =
  'Or accept weaker isolation with --sandbox auto. It relies on Node to block files, child processes and the network, and a malicious submission could still send signals to your other programs.';

/**
 * Checks up front what would make every grading fail. Throws ClassInputError if bubblewrap isn't
 * available, unless the teacher accepted weaker isolation with `--sandbox auto`.
 */
export async function requireGrader(sandbox: 'required' | 'auto'): Promise<void> {
  await verifyCompiler();
  const { strength, meaning } = await getSandboxReport();
  if (sandbox === 'auto' || strength === 'bubblewrap') return;
  throw new ClassInputError(
    `Grading a class requires the bubblewrap sandbox. ${meaning}`,
    `${await suggestIsolation()}\n${weakerSandboxOffer}`,
  );
}
