import { evaluateSteps, type ResultRecord, type Step } from '../../grader/index.ts';
import { recordGrading, setCurrent } from '../progress/progress-state.ts';
import { readLastVerdict, saveVerdict } from '../progress/verdicts.ts';
import { isUntouched } from '../saved-stub.ts';
import type { LearnerSession } from '../session.ts';

/**
 * Saves a verdict in the workspace and updates the learner's progress. Grading the untouched stub
 * doesn't count as an attempt unless it replaces a pass. Neither does regrading the same file with
 * the same outcome.
 *
 * Merely opening an exercise also grades it, so it only becomes the current one if the learner
 * requested the grading or has edited the file since the last one.
 */
export function saveGrading(
  { workspace, progress }: Pick<LearnerSession, 'workspace' | 'progress'>,
  record: ResultRecord,
  steps: readonly Step[],
  { requested, now }: { readonly requested: boolean; readonly now: number },
): void {
  const { exercise, submission } = record;
  const last = readLastVerdict(workspace, exercise);
  saveVerdict(workspace, record);
  const isEdited = !isUntouched(workspace, submission);
  const losesPass = last?.status === 'passed' && record.status !== 'passed';
  const isAttempt = losesPass || (isEdited && !(last && isSameGrading(last, record)));
  const makesCurrent = requested || (isEdited && last?.submission.hash !== submission.hash);
  if (!isAttempt && !makesCurrent) return;
  const workingSteps = evaluateSteps(steps, record.tests).filter(({ state }) => state === 'works');
  const verdict = { ...record, steps: workingSteps.map(({ title }) => title) };
  progress.update((before) => {
    const after = isAttempt ? recordGrading(before, verdict, now) : before;
    return setCurrent(after, makesCurrent ? { kind: 'exercise', id: exercise } : before.current);
  });
}

function isSameGrading(a: ResultRecord, b: ResultRecord): boolean {
  return (
    a.submission.hash === b.submission.hash &&
    a.suite.hash === b.suite.hash &&
    a.seed === b.seed &&
    a.status === b.status
  );
}
