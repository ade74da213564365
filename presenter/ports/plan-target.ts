import type { Exercise } from '../../exercises/index.ts';
import {
  findVersion,
  getCurrentId,
  planReset,
  planUndo,
  type Replacement,
  requireVersion,
  type Workspace,
} from '../../learner/index.ts';
import type { LearnerContext } from './learner-context.ts';
import type { ResetTarget } from './ports.ts';

/** Plans taking an exercise back to `target`. Returns null if there is nothing to undo. */
export function planTarget(
  context: LearnerContext,
  id: string,
  target: ResetTarget,
): Replacement | null {
  const { workspace } = context.requiredSession;
  const exercise = context.exercise(id);
  if (target === 'undo') return planUndo(workspace, id);
  if (target === 'stub') return planReset(workspace, exercise);
  return planReset(
    workspace,
    exercise,
    requireVersion(workspace, exercise, target.version).sources,
  );
}

/** Returns whether to offer the last passing version, because restoring it would change something. */
export function hasPassingVersionToRestore(workspace: Workspace, exercise: Exercise): boolean {
  const passing = findVersion(workspace, exercise, 'passing');
  return passing !== undefined && passing.id !== getCurrentId(workspace, exercise);
}
