import { findProjectProblems } from '../../learner/index.ts';
import { printText } from '../terminal.ts';

/** Says which of the learner's own settings get in the way of Node and vitest. */
export function printProjectProblems(dir: string): void {
  for (const { message, fix } of findProjectProblems(dir))
    printText(`\n${message}\n${fix}\n`, process.stderr);
}
