import type { Preview } from '../../../classroom/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { printFindings, printSection } from './print-findings.ts';

/**
 * Prints the result of a dry run: which files would be graded for whom, and what has to be resolved
 * first.
 */
export function printDryRun(preview: Preview, out: string): ExitCode {
  printText(`${preview.learners.join('\n')}\n`);
  printSection("Skipped because they aren't submissions", preview.skipped);
  const needsAttention = printFindings(preview, out);
  printText('\nNothing was graded: this was a dry run.\n');
  return needsAttention ? exitCode.notPassed : exitCode.success;
}
