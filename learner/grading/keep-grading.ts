import { evaluateSteps, type ResultRecord, type Step } from '../../grader/index.ts';
import { recordGrading, setCurrent } from '../progress/progress-state.ts';
import { keepVerdict, lastVerdict } from '../progress/verdicts.ts';
import { isUntouched } from '../saved-stub.ts';
import type { LearnerSession } from '../session.ts';

/**
 * Keeps a verdict in the workspace. The untouched stub is no attempt unless it replaces a pass, and the same file graded
 * again with the same outcome is no further one.
 *
 * The exercise becomes the current one if the learner `asked` for the grading, or has edited
 * the file since the last one: an exercise that is only opened is graded, too.
 */
export function keepGrading(
  { workspace, progress }: Pick<LearnerSession, 'workspace' | 'progress'>,
  record: ResultRecord,
  steps: readonly Step[],
  { asked, now }: { readonly asked: boolean; readonly now: number },
): void {
  const { exercise, submission } = record;
  const last = lastVerdict(workspace, exercise);
  keepVerdict(workspace, record);
  const hasOwn = !isUntouched(workspace, submission);
  const losesPass = last?.status === 'passed' && record.status !== 'passed';
  const isAttempt = losesPass || (hasOwn && !(last && sameGrading(last, record)));
  const isWork = asked || (hasOwn && last?.submission.hash !== submission.hash);
  if (!isAttempt && !isWork) return;
  const works = evaluateSteps(steps, record.tests).filter(({ state }) => state === 'works');
  const verdict = { ...record, steps: works.map(({ title }) => title) };
  progress.update((before) => {
    const after = isAttempt ? recordGrading(before, verdict, now) : before;
    return setCurrent(after, isWork ? { kind: 'exercise', id: exercise } : before.current);
  });
}

function sameGrading(a: ResultRecord, b: ResultRecord): boolean {
  return (
    a.submission.hash === b.submission.hash &&
    a.suite.hash === b.suite.hash &&
    a.seed === b.seed &&
    a.status === b.status
  );
}
