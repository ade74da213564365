import { resolve } from 'node:path';
import { defaultWorkspace, formatCd, leadsToCourse } from '../learner/index.ts';
import { quoteWord } from '../platform/index.ts';

/**
 * What a person must know who has read `npx course` in a folder where it is not the course: they came by a path, by Yarn or by
 * `npx my-cluster-course`. Undefined in any other folder.
 */
export function tellForeignFolder(folder: string, program: string): string | undefined {
  if (leadsToCourse(folder)) return undefined;
  const workspace = resolve(folder, defaultWorkspace);
  const way = leadsToCourse(workspace)
    ? `Go to your workspace first: ${formatCd(workspace, folder)}`
    : `Run it from your workspace, or use this here instead: node ${quoteWord(program)}`;
  return `In this directory, \`npx course\` runs an unrelated npm package, not this course.\n${way}\n`;
}
