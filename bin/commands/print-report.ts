import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import {
  formatGithubSummary,
  formatReport,
  type GradedExercise,
  type Reporter,
} from '../../grader/index.ts';
import { isStarted, type Workspace } from '../../learner/index.ts';
import { printData } from '../terminal.ts';

/**
 * Prints verdicts in a machine-readable format. In a GitHub workflow, also writes the step summary.
 */
export async function printReport(
  reporter: Reporter,
  graded: readonly (GradedExercise & { readonly exercise: Exercise })[],
  workspace: Workspace,
): Promise<void> {
  const { GITHUB_WORKSPACE, GITHUB_STEP_SUMMARY } = process.env;
  printData(
    await formatReport(reporter, graded, getRepositoryPrefix(GITHUB_WORKSPACE, workspace.dir)),
  );
  if (reporter !== 'github') return;
  const missing = graded.filter(({ exercise }) => !isStarted(workspace, exercise));
  const note = describeMissingWork(missing.map(({ exercise }) => exercise.file));
  if (note) printData(`::warning title=No work found::${note}\n`);
  if (GITHUB_STEP_SUMMARY)
    appendFileSync(GITHUB_STEP_SUMMARY, `${note && `${note}\n\n`}${formatGithubSummary(graded)}`);
}

/** A missing file is graded as its stub, whose failures don't show that the wrong file was pushed. */
function describeMissingWork(files: readonly string[]): string {
  if (files.length === 0) return '';
  return `These files are missing or still have the starting code: ${files.join(', ')}. Save your work there, then commit and push again.`;
}

/**
 * Returns a directory's path relative to the checkout, as GitHub annotations need it:
 * `course/my-cluster/`.
 */
function getRepositoryPrefix(repository: string | undefined, folder: string): string {
  const path = repository ? relative(repository, folder) : '';
  return path === '' || path.startsWith('..') ? '' : `${path}/`;
}
