// Files change behind the course's back: in an editor, or through git. So whatever shows an
// exercise's status first calls `refreshStatus`, which works like a controller: it compares the
// status in the learner's progress with the files, and corrects it.
import type { Exercise } from '../../exercises/index.ts';
import { type Grader, wasCancelled } from '../../grader/index.ts';
import { t } from '../../text/messages.ts';
import { maxPoints } from '../outline/outline.ts';
import { clearStatus, exerciseProgress, recordStatus } from '../progress/exercise-progress.ts';
import type { Progress } from '../progress/progress-state.ts';
import { isStarted } from '../saved-stub.ts';
import type { LearnerSession } from '../session.ts';
import { gradeFiles, recallVerdict, saveGrading, toVerdict } from './save-grading.ts';

/** A workspace, its progress, and the exercises whose status is needed. */
export type StatusScope = Pick<LearnerSession, 'workspace' | 'progress' | 'catalog'>;

/** Called before a changed file is graded. `total` is the number of such files. */
export type RegradeListener = (message: string, total: number) => void;

/**
 * Makes each exercise's status match its files, grading those that changed. If the grader throws,
 * the remaining ones become `not-gradable` until the next refresh, and its error is rethrown.
 */
export async function refreshStatus(
  scope: StatusScope,
  getGrader: () => Promise<Pick<Grader, 'grade'>>,
  onRegrade?: RegradeListener,
): Promise<void> {
  const changed = applySavedVerdicts(scope);
  for (const [index, exercise] of changed.entries()) {
    const step = { file: exercise.file, number: index + 1, total: changed.length };
    onRegrade?.(t('Grading {file} ({number} of {total})…', step), step.total);
    try {
      await regrade(scope, exercise, await getGrader());
    } catch (error) {
      if (!wasCancelled(error))
        scope.progress.update((before) => changed.slice(index).reduce(markNotGradable, before));
      throw error;
    }
  }
}

async function regrade(
  scope: StatusScope,
  exercise: Exercise,
  grader: Pick<Grader, 'grade'>,
): Promise<void> {
  const { workspace, progress } = scope;
  const record = await gradeFiles(grader, workspace, { exercise, owner: workspace.id });
  if (record.inputHash) saveGrading(scope, exercise, record, 'refresh');
  // This result isn't worth keeping, but the old status is no longer true either.
  else progress.update((before) => recordStatus(before, toVerdict(exercise, record), Date.now()));
}

function markNotGradable(progress: Progress, exercise: Exercise): Progress {
  const score = { points: 0, maxPoints: maxPoints(exercise) };
  return recordStatus(progress, { exercise: exercise.id, status: 'not-gradable', ...score }, 0);
}

/** Corrects every status that's known without grading, and returns the other exercises. */
function applySavedVerdicts({ workspace, progress, catalog }: StatusScope): Exercise[] {
  const saved = progress.read();
  const changed: Exercise[] = [];
  const fixes: ((before: Progress) => Progress)[] = [];
  for (const exercise of catalog) {
    const { status, points } = exerciseProgress(saved, exercise.id);
    const record = recallVerdict(workspace, exercise);
    if (record) {
      if (record.status !== status || record.points !== points)
        fixes.push((before) => recordStatus(before, toVerdict(exercise, record), Date.now()));
    } else if (isStarted(workspace, exercise)) changed.push(exercise);
    else if (status !== 'none') fixes.push((before) => clearStatus(before, exercise.id));
  }
  if (fixes.length > 0) progress.update((before) => fixes.reduce((each, fix) => fix(each), before));
  return changed;
}
