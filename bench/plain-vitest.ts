import type { Exercise } from '../exercises/catalog.ts';
import { quoteWord } from '../platform/shell-quote.ts';

/** The arguments of npx for the hidden suites under plain vitest, without a box: of one exercise, or of all. */
export function plainVitest(how: 'run' | 'watch', exercise?: Exercise): string[] {
  const suites = exercise ? [`answer-keys/${exercise.id}/`] : ['--exclude', '**/fixture/**'];
  return ['vitest', how, '--config', 'vitest.suites.config.ts', ...suites];
}

/** The arguments of sh for one run of all hidden suites for each of these folders, all at the same time. */
export function plainVitestTogether(submissions: readonly string[]): string[] {
  const run = ['npx', ...plainVitest('run')].map(quoteWord).join(' ');
  return ['-c', `for dir; do COURSE_SUBMISSION="$dir" ${run} & done; wait`, 'sh', ...submissions];
}

/** The environment in which the suites judge a file, or a folder of files. */
export function judging(submission: string): NodeJS.ProcessEnv {
  return { ...process.env, COURSE_SUBMISSION: submission };
}
