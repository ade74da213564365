import type { ClusterView, DiagnosisReport } from '../../../cluster/index.ts';
import type { ResultRecord } from '../../../grader/index.ts';
import { sum } from '../../../platform/index.ts';
import { formatList, pluralize } from '../../../text/words.ts';

/** The parts that cause a failure, and the failed check that revealed it. */
export interface Blame {
  readonly parts: readonly string[];
  readonly report: DiagnosisReport;
}

/** Formats the output of `cluster blame` when it has found the cause. */
export function formatBlame({ parts, report }: Blame): string {
  const { check, request, correct, came: actual, thrown } = report;
  const location = thrown?.place;
  return [
    parts.length === 1
      ? `The problem is in your ${parts[0]}. Every correct cluster passes this check, but yours doesn't:`
      : `The problem comes from these files together: ${parts.join(', ')}. Every correct cluster passes this check, but yours doesn't:`,
    '',
    `  ${check}`,
    '',
    `  Request          ${request}`,
    `  Correct cluster  ${correct}`,
    `  Your cluster     ${actual}`,
    ...(thrown ? [`  Your code threw  ${thrown.error}`] : []),
    ...(location ? [`                   in ${location.file}, line ${location.line}`] : []),
    '',
    `Next: npx course grade ${parts.join(' ')}`,
    '',
  ].join('\n');
}

type ClusterEvents = ClusterView['happenings'];

/** Builds a Blame for JSON output from failing exercise results. Returns null if there are none. */
export function blameFromTestResults(failed: readonly ResultRecord[]): Blame | null {
  if (failed.length === 0) return null;
  const parts = failed.map(({ exercise }) => exercise);
  const correct = `${sum(failed.map(({ maxPoints }) => maxPoints))} points`;
  const actual = `${sum(failed.map(({ points }) => points))} points`;
  const request = `npx course grade ${parts.join(' ')}`;
  return {
    parts,
    report: { check: 'Each file passes its tests.', request, correct, came: actual },
  };
}

/**
 * Formats the output for when the cluster passes every check, but some files fail their exercise's
 * tests.
 */
export function formatFailingExercises(failed: readonly ResultRecord[]): string {
  const ids = failed.map(({ exercise }) => exercise);
  const [verb, pronoun] = ids.length === 1 ? ['fails', 'its'] : ['fail', 'their'];
  return [
    `Your ${formatList(ids)} ${verb} ${pronoun} tests, so look there first:`,
    '',
    ...failed.map(({ exercise, points, maxPoints }) => {
      return `  ${exercise}  ${points} of ${maxPoints} points`;
    }),
    '',
    `Next: npx course grade ${ids.join(' ')}`,
    '',
  ].join('\n');
}

/** Keeps the list short enough to read at a glance. */
const maxListedChecks = 8;

/**
 * Formats the output for when nothing was found. Lists the checks that ran, because they may have
 * missed a bug.
 */
export function formatNothingFound(
  own: readonly string[],
  checks: readonly { readonly name: string; readonly suspect: string }[],
  errors: ClusterEvents,
): string {
  const relevant = checks.filter(({ suspect }) => own.includes(suspect));
  const otherCount = checks.length - Math.min(relevant.length, maxListedChecks);
  const files = own.length === 1 ? `your ${own[0]}` : `your ${own.length} files`;
  return [
    `These checks didn't trigger a bug in ${files}, which doesn't rule one out.`,
    '',
    own.length === 1
      ? 'It passes its tests, and a new cluster running it passed these checks:'
      : 'They pass their tests, and a new cluster running them passed these checks:',
    '',
    ...relevant.slice(0, maxListedChecks).map(({ name }) => `  ${name}`),
    `  And ${pluralize(otherCount, 'other check')}.`,
    '',
    'Not checked: your own objects, and the situations that a goal sets up.',
    'If a goal keeps failing, try the same fix with the reference solutions:',
    '',
    '  On a throwaway cluster:',
    '    npx course cluster goal NAME --restart-stage --references',
    '  On your own cluster:',
    '    npx course cluster down && npx course cluster up --references',
    formatRecentErrors(errors),
  ].join('\n');
}

/** Formats the output for when none of the cluster's parts use the learner's code. */
export function formatNoLearnerParts(errors: ClusterEvents): string {
  return `None of the components run your code yet, so your files aren't the cause.\nTo try a file that hasn't passed: npx course cluster blame --with etcd/mvcc-store\n${formatRecentErrors(errors)}`;
}

function formatRecentErrors(errors: ClusterEvents): string {
  const recent = errors.slice(-5).map((event) => {
    const time = new Date(event.at).toTimeString().slice(0, 8);
    return event.kind === 'fault' ? `  ${time}  ${event.component}: ${event.message}\n` : '';
  });
  return recent.length > 0 ? `\nRecent errors in the running cluster:\n${recent.join('')}` : '';
}
