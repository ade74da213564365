import { resolve } from 'node:path';
import { quoteWord } from '../exercises/quote-word.ts';
import { formatCd, leadsToCourse } from './learner/command-folder.ts';
import { defaultWorkspace } from './learner/workspace.ts';

/**
 * What a person must know who has read `npx course` in a folder where it is not the course: they came by a path, by Yarn or by
 * `npx my-cluster-course`. Undefined in any other folder.
 */
export function tellForeignFolder(folder: string, program: string): string | undefined {
  if (leadsToCourse(folder)) return undefined;
  const workspace = resolve(folder, defaultWorkspace);
  const way = leadsToCourse(workspace)
    ? `First go to your workspace: ${formatCd(workspace, folder)}`
    : `Type it in your workspace. Here, type this in its place: node ${quoteWord(program)}`;
  return `In this folder, \`npx course\` is another package of npm, and not this course.\n${way}\n`;
}
