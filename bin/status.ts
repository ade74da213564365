import type { Exercise } from '../exercises/index.ts';
import type { Grader } from '../grader/index.ts';
import {
  currentExercise,
  describeLostPasses,
  exerciseProgress,
  findCurrentExercise,
  hasLostPass,
  hasPassed,
  isGraderFailure,
  isReadOnlyError,
  isStarted,
  type LearnerSession,
  noProgress,
  openProgress,
  type Progress,
  type RegradeListener,
  readVerdict,
  refreshStatus,
  type StatusScope,
  type Workspace,
} from '../learner/index.ts';
import { UsageError } from '../platform/index.ts';
import { findExercise } from '../presenter/index.ts';
import { t } from '../text/messages.ts';
import { describeSystemError } from './describe-system-error.ts';
import { clearLine, isScreenReader, printText } from './terminal.ts';
import { withLazyGrader } from './with-grader.ts';

/** Where a line can't be erased, it's only worth printing for this many files or more. */
const manyFiles = 5;

/**
 * Returns the learner's progress, with each exercise's status true to its files. Changed files are
 * graded first, by `grader` if there is one, with a progress line on stderr. Throws UsageError.
 */
export async function readCurrentProgress(scope: StatusScope, grader?: Grader): Promise<Progress> {
  const { stderr, env } = process;
  const canErase = stderr.isTTY && env.TERM !== 'dumb' && !isScreenReader(env);
  let isLineShown = false;
  let isReadOnly = false;
  const showProgress: RegradeListener = (message, total) => {
    if (isLineShown) stderr.write(clearLine);
    if (canErase) printText(message, stderr);
    else if (total >= manyFiles) printText(`${message}\n`, stderr);
    isLineShown = canErase;
  };
  try {
    await withLazyGrader((getGrader) =>
      refreshStatus(scope, async () => grader ?? getGrader(), showProgress),
    );
  } catch (error) {
    // A broken installation shouldn't hide the rest of the progress. It's reported below.
    isReadOnly = isReadOnlyError(error);
    if (!isReadOnly && (error instanceof UsageError || !describeSystemError(error))) throw error;
  } finally {
    if (isLineShown) stderr.write(clearLine);
  }
  if (isReadOnly)
    printText(
      `${t('The workspace is read-only, so this shows the last saved results.')}\n`,
      stderr,
    );
  const progress = scope.progress.read();
  const ungraded = scope.catalog.find(({ id }) => isGraderFailure(exerciseProgress(progress, id)));
  if (ungraded) {
    const values = { file: ungraded.file, id: ungraded.id };
    printText(`${t("Couldn't grade {file}. To see why: npx course grade {id}", values)}\n`, stderr);
  }
  return progress;
}

/** Like `readCurrentProgress`, for commands that also work without a workspace. */
export async function readWorkspaceProgress(
  workspace: Workspace | null,
  catalog: readonly Exercise[],
): Promise<Progress> {
  if (!workspace) return noProgress;
  return readCurrentProgress({ workspace, catalog, progress: openProgress(workspace) });
}

/** Warns about the exercises that passed before and fail now, for example after an upgrade. */
export function printLostPasses(
  { workspace, catalog }: Omit<StatusScope, 'progress'>,
  progress: Progress,
): void {
  const lost = catalog.filter(({ id }) => hasLostPass(progress, id));
  if (lost.length > 0) printText(`\n${describeLostPasses(workspace, lost)}\n`);
}

/**
 * Returns the exercise for a command that names none. If the current one has changed since its
 * last verdict, the learner means that one, even if it passes now. Throws UsageError.
 */
export async function findDefaultExercise(
  session: LearnerSession,
  grader?: Grader,
): Promise<Exercise> {
  const { workspace, outline, progress } = session;
  const saved = progress.read();
  const current = currentExercise(outline, saved);
  if (current && isStarted(workspace, current) && !readVerdict(workspace, current)) {
    const isNewHere = exerciseProgress(saved, current.id).status === 'none';
    // Otherwise the learner finished it on another computer.
    if (!isNewHere || !hasPassed(saved, current.id)) return current;
  }
  await readCurrentProgress(session, grader);
  return findCurrentExercise(session);
}

/** Finds the exercise that a command names, or else the current one. Throws UsageError. */
export async function resolveExercise(
  session: LearnerSession,
  id: string | undefined,
): Promise<Exercise> {
  return id ? findExercise(session.catalog, id, session.workspace) : findDefaultExercise(session);
}
