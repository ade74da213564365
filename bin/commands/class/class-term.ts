import { resolve } from 'node:path';
import { sumUpTerm, type TermRequest, termFormats } from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { makeVisible } from '../../../text/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { requireRoomForFolder } from './class-files.ts';
import { formatOf, prepareOutput, refuseIdleOptions, writeOutput } from './export-options.ts';
import { tellLine } from './tell-line.ts';

/** What `course class term` was told. */
export interface ClassTermOptions extends Omit<TermRequest, 'folders' | 'weights' | 'into'> {
  readonly weight?: TermRequest['weights'];
  readonly into?: string;
  readonly to?: string;
}

/** One gradebook of several weeks. The exit code is 1 while a grade is missing or rests on a guess. */
export async function classTerm(
  named: readonly string[],
  { weight: weights = [], ...options }: ClassTermOptions,
): Promise<ExitCode> {
  // The term counts zeros whatever the format.
  refuseIdleOptions({ ...options, zeros: undefined }, termFormats);
  const format = formatOf(options);
  const out = options.out && resolve(options.out);
  if (out) requireRoomForFolder(out);
  // A pattern such as results/* also finds the term's own folder.
  const folders = named.filter((folder) => resolve(folder) !== out);
  const request = { ...options, format, folders, weights, into: prepareOutput(options), out };
  const term = await sumUpTerm(request, readCatalog(courseRoot), { log: tellLine });
  if (format) writeOutput(options, term.data);
  else printText(String(term.data));
  for (const remark of term.remarks)
    printText(`${makeVisible(remark)}\n`, format ? process.stderr : process.stdout);
  return term.complete ? exitCode.success : exitCode.notPassed;
}
