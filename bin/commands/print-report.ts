import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import {
  formatGithubSummary,
  formatReport,
  type GradedExercise,
  type Reporter,
} from '../../grader/index.ts';
import { printData } from '../terminal.ts';

/** Prints verdicts in the form of some other system. In a GitHub workflow the step's summary is written as well. */
export async function printReport(
  reporter: Reporter,
  graded: readonly GradedExercise[],
  workspace: string,
): Promise<void> {
  const { GITHUB_WORKSPACE, GITHUB_STEP_SUMMARY } = process.env;
  printData(await formatReport(reporter, graded, folderWithin(GITHUB_WORKSPACE, workspace)));
  if (reporter === 'github' && GITHUB_STEP_SUMMARY)
    appendFileSync(GITHUB_STEP_SUMMARY, formatGithubSummary(graded));
}

/** The path of a folder in a checked out repository, as annotations need it: `course/my-cluster/`. */
function folderWithin(repository: string | undefined, folder: string): string {
  const path = repository ? relative(repository, folder) : '';
  return path === '' || path.startsWith('..') ? '' : `${path}/`;
}
