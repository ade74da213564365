import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import {
  formatGithubSummary,
  formatReport,
  type GradedExercise,
  type Reporter,
} from '../../grader/index.ts';
import { printData } from '../terminal.ts';

/**
 * Prints verdicts in a machine-readable format. In a GitHub workflow, also writes the step summary.
 */
export async function printReport(
  reporter: Reporter,
  graded: readonly GradedExercise[],
  workspace: string,
): Promise<void> {
  const { GITHUB_WORKSPACE, GITHUB_STEP_SUMMARY } = process.env;
  printData(await formatReport(reporter, graded, getRepositoryPrefix(GITHUB_WORKSPACE, workspace)));
  if (reporter === 'github' && GITHUB_STEP_SUMMARY)
    appendFileSync(GITHUB_STEP_SUMMARY, formatGithubSummary(graded));
}

/**
 * Returns a directory's path relative to the checkout, as GitHub annotations need it:
 * `course/my-cluster/`.
 */
function getRepositoryPrefix(repository: string | undefined, folder: string): string {
  const path = repository ? relative(repository, folder) : '';
  return path === '' || path.startsWith('..') ? '' : `${path}/`;
}
