import type { ClusterView, DiagnosisReport } from '../../../cluster/index.ts';
import type { ResultRecord } from '../../../grader/index.ts';
import { sum } from '../../../platform/index.ts';
import { countNoun, listNames } from '../../../text/words.ts';

/** Parts that are to blame, and what showed it. */
export interface Blame {
  readonly parts: readonly string[];
  readonly report: DiagnosisReport;
}

/** What `cluster blame` says when it has found something. */
export function blameText({ parts, report }: Blame): string {
  const { check, request, correct, came, thrown } = report;
  const place = thrown?.place;
  return [
    parts.length === 1
      ? `The problem is in your ${parts[0]}. Every correct cluster passes this check, but yours doesn't:`
      : `The problem comes from these files together: ${parts.join(', ')}. Every correct cluster passes this check, but yours doesn't:`,
    '',
    `  ${check}`,
    '',
    `  Request          ${request}`,
    `  Correct cluster  ${correct}`,
    `  Your cluster     ${came}`,
    ...(thrown ? [`  Your code threw  ${thrown.error}`] : []),
    ...(place ? [`                   in ${place.file}, line ${place.line}`] : []),
    '',
    `Next: npx course grade ${parts.join(' ')}`,
    '',
  ].join('\n');
}

type Happenings = ClusterView['happenings'];

/** The same for programs, when the tests of exercises have found it; null if they have not. */
export function failedBlame(failed: readonly ResultRecord[]): Blame | null {
  if (failed.length === 0) return null;
  const parts = failed.map(({ exercise }) => exercise);
  const correct = `${sum(failed.map(({ maxPoints }) => maxPoints))} points`;
  const came = `${sum(failed.map(({ points }) => points))} points`;
  const request = `npx course grade ${parts.join(' ')}`;
  return { parts, report: { check: 'Each file passes its tests.', request, correct, came } };
}

/** What it says when the cluster does all that was tried, but files do not pass the tests of their exercises. */
export function failedText(failed: readonly ResultRecord[]): string {
  const ids = failed.map(({ exercise }) => exercise);
  const [it, its] = ids.length === 1 ? ['fails', 'its'] : ['fail', 'their'];
  return [
    `Your ${listNames(ids)} ${it} ${its} tests, so look there first:`,
    '',
    ...failed.map(({ exercise, points, maxPoints }) => {
      return `  ${exercise}  ${points} of ${maxPoints} points`;
    }),
    '',
    `Next: npx course grade ${ids.join(' ')}`,
    '',
  ].join('\n');
}

/** As many checks can be read at a glance. */
const mostChecks = 8;

/** What it says when it has found nothing: what it has tried, because there can be more. */
export function nothingFoundText(
  own: readonly string[],
  checks: readonly { readonly name: string; readonly suspect: string }[],
  faults: Happenings,
): string {
  const about = checks.filter(({ suspect }) => own.includes(suspect));
  const rest = checks.length - Math.min(about.length, mostChecks);
  const files = own.length === 1 ? `your ${own[0]}` : `your ${own.length} files`;
  return [
    `No bugs found in ${files}, though there may be one that these checks don't trigger.`,
    '',
    own.length === 1
      ? 'It passes its tests, and a new cluster running it passed these checks:'
      : 'They pass their tests, and a new cluster running them passed these checks:',
    '',
    ...about.slice(0, mostChecks).map(({ name }) => `  ${name}`),
    `  And ${countNoun(rest, 'other check')}.`,
    faultsText(faults),
  ].join('\n');
}

/** What it says when the learner has no part in the cluster. */
export function nothingOwnText(faults: Happenings): string {
  return `None of the components run your code yet, so your files aren't the cause.\nTo try a file that hasn't passed: npx course cluster blame --with etcd/mvcc-store\n${faultsText(faults)}`;
}

function faultsText(faults: Happenings): string {
  const last = faults.slice(-5).map((fault) => {
    const time = new Date(fault.at).toTimeString().slice(0, 8);
    return fault.kind === 'fault' ? `  ${time}  ${fault.component}: ${fault.message}\n` : '';
  });
  return last.length > 0 ? `\nRecent errors in the running cluster:\n${last.join('')}` : '';
}
