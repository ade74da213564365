import type { Preview } from '../../../classroom/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { tell, tellFindings } from './tell-findings.ts';

/** Prints who would be graded with what, and what is to be settled first. */
export function tellPreview(preview: Preview): ExitCode {
  printText(`${preview.learners.join('\n')}\n`);
  tell("Skipped because they aren't submissions", preview.skipped);
  const unsettled = tellFindings(preview);
  printText('\nNothing was graded: this was a dry run.\n');
  return unsettled ? exitCode.notPassed : exitCode.success;
}
