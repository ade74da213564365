import { resolve } from 'node:path';
import { summarizeTerm, type TermRequest, termFormats } from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import {
  prepareOutput,
  rejectUnusedOptions,
  resolveExportFormat,
  writeOutput,
} from './export-options.ts';
import { logStatus } from './log-status.ts';
import { requireDirectoryPath } from './require-directory-path.ts';

/** The options of `course class term`. */
export interface ClassTermOptions extends Omit<TermRequest, 'folders' | 'weights' | 'into'> {
  readonly weight?: TermRequest['weights'];
  readonly into?: string;
  readonly to?: string;
}

/**
 * Combines several weeks into one gradebook. The exit code is 1 if any grade is missing or based on
 * a guess.
 */
export async function classTerm(
  paths: readonly string[],
  { weight: weights = [], ...options }: ClassTermOptions,
): Promise<ExitCode> {
  // `--zeros` affects the term's totals in every format, so don't validate it against the format.
  rejectUnusedOptions({ ...options, zeros: undefined }, termFormats);
  const format = resolveExportFormat(options);
  const out = options.out && resolve(options.out);
  if (out) requireDirectoryPath(out);
  // A glob such as results/* also matches the term's own output directory.
  const folders = paths.filter((folder) => resolve(folder) !== out);
  const request = { ...options, format, folders, weights, into: prepareOutput(options), out };
  const term = await summarizeTerm(request, readCatalog(courseRoot), { log: logStatus });
  if (format) writeOutput(options, term.data);
  else printText(String(term.data));
  for (const remark of term.remarks)
    printText(`${escapeControlChars(remark)}\n`, format ? process.stderr : process.stdout);
  return term.complete ? exitCode.success : exitCode.notPassed;
}
