// The effects that list an exercise's saved versions and replace its files.
import { type ExerciseState, getSelectedVersion } from '../screens/exercise/exercise-state.ts';
import type { Effect } from './effect.ts';
import type { SessionServices } from './session-services.ts';

type Arguments<Kind> = Omit<Extract<Effect, { effect: Kind }>, 'effect'>;

/** How long new warnings ignore `y`. A key that arrives sooner was typed without reading them. */
const typeAheadMs = 800;

export function readVersions(
  { exercise, version }: Arguments<'read-versions'>,
  services: SessionServices,
): void {
  const versions = services.ports.workspace.versions(exercise);
  const index = versions.findIndex(({ id, isCurrent }) => (version ? id === version : isCurrent));
  const selected = Math.max(0, index);
  services.dispatch({ type: 'versions-read', exercise, versions, selected });
  if (versions[selected]) diffVersion({ exercise, version: versions[selected].id }, services);
}

export function refreshVersions(
  { exercise }: Arguments<'refresh-versions'>,
  services: SessionServices,
): void {
  const state = findFrontExercise(exercise, services);
  if (state?.overlay?.kind === 'versions')
    readVersions({ exercise, version: getSelectedVersion(state)?.id }, services);
}

export function diffVersion(
  { exercise, version }: Arguments<'diff-version'>,
  { ports, dispatch }: SessionServices,
): void {
  const lines = ports.workspace.diffVersion(exercise, version);
  dispatch({ type: 'version-diff-ready', exercise, lines });
}

/** Reviews a reset, and carries it out if there are no warnings and it needs no further answer. */
export async function reviewReset(
  { exercise, request }: Arguments<'review-reset'>,
  services: SessionServices,
): Promise<void> {
  const { ports, dispatch } = services;
  const isPending = () => findFrontExercise(exercise, services)?.reset?.request === request;
  try {
    const warnings = await ports.grader.reviewReset(exercise, request.target);
    if (!isPending()) return;
    dispatch({ type: 'reset-reviewed', exercise, warnings });
    // It's still pending if it needs a yes, or if the learner has quit, which stops all dispatching.
    if (isPending()) return;
    if (warnings.length === 0) resetFiles({ exercise, target: request.target }, services);
    else
      ports.clock.after(typeAheadMs, () => dispatch({ type: 'warnings-seen', exercise, request }));
  } catch (error) {
    if (isPending()) dispatch({ type: 'review-failed', exercise });
    throw error;
  }
}

export function resetFiles(
  { exercise, target }: Arguments<'reset'>,
  { ports: { workspace }, dispatch }: SessionServices,
): void {
  const files = workspace.reset(exercise, target);
  dispatch({ type: 'reset-done', exercise, target, files, canUndo: workspace.canUndo(exercise) });
}

function findFrontExercise(id: string, { screens }: SessionServices): ExerciseState | undefined {
  const front = screens().at(-1);
  return front?.kind === 'exercise' && front.id === id ? (front as ExerciseState) : undefined;
}
