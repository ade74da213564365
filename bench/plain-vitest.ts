import type { Exercise } from '../exercises/catalog.ts';
import { quoteShellArg } from '../platform/shell-quote.ts';

/**
 * Returns the npx arguments that run the hidden suites of these exercises under plain vitest,
 * without a sandbox.
 */
export function plainVitestArgs(mode: 'run' | 'watch', exercises: readonly Exercise[]): string[] {
  const suites = exercises.map(({ id }) => `answer-keys/${id}/`);
  return ['vitest', mode, '--config', 'vitest.suites.config.ts', ...suites];
}

/** Returns the sh arguments that run those suites once per submission directory, in parallel. */
export function parallelVitestArgs(
  submissions: readonly string[],
  exercises: readonly Exercise[],
): string[] {
  const run = ['npx', ...plainVitestArgs('run', exercises)].map(quoteShellArg).join(' ');
  return ['-c', `for dir; do COURSE_SUBMISSION="$dir" ${run} & done; wait`, 'sh', ...submissions];
}

/** Returns an environment that points the suites at a submitted file or directory. */
export function submissionEnv(submission: string): NodeJS.ProcessEnv {
  return { ...process.env, COURSE_SUBMISSION: submission };
}
