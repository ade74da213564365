// What comes next, for every screen, command and page. It follows from what the learner has
// finished, skipped and chosen, and from their assignment. It never depends on what they last opened
// or edited, so looking around can't move it.
import { warmUpId } from '../../content/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import {
  getChosenAt,
  getCoreFinaleAt,
  getLastSkip,
  getSkipKey,
  isSkipped,
  markSkipped,
  type StepRef,
} from '../progress/decisions.ts';
import { hasPassed, isPassing } from '../progress/exercise-progress.ts';
import { isReached, isRead, type Progress } from '../progress/progress-state.ts';
import { isCheckpointPending } from './checkpoints.ts';
import { findMilestoneOf, isCorePathMostlyBuilt, isMilestoneReached } from './milestones.ts';
import {
  type ExerciseItem,
  getCorePath,
  getEpilogue,
  getFullPath,
  getRealApiserverLessons,
  isExercise,
  isSameItem,
  listCoreMilestones,
  listLaterMilestones,
  type Milestone,
  type Outline,
  type ResolvedAssignment,
} from './outline.ts';
import {
  addCheckpoints,
  type Ending,
  endings,
  type Finale,
  listAssignedSteps,
  listProjectSteps,
  type PathStep,
  toStep,
} from './steps.ts';

/** Says whether a front end can offer a step. The site can't offer those that need a cluster. */
export type StepFilter = (step: PathStep, progress: Progress) => boolean;

/** Lists the steps that are still open, in the order in which to take them. */
export function listSteps(
  outline: Outline,
  progress: Progress,
  canOffer: StepFilter = () => true,
): PathStep[] {
  const isOffered = (step: PathStep): boolean => canOffer(step, progress);
  const steps = outline.assignment?.isActive
    ? listAssignmentSteps(outline, outline.assignment, progress)
    : listCourseSteps(outline, progress, isOffered);
  return [...new Set(steps)].filter(isOffered);
}

/** Returns "Next", or undefined at the end of the course or of an assignment. */
export function nextStep(outline: Outline, progress: Progress): PathStep | undefined {
  return listSteps(outline, progress)[0];
}

function listCourseSteps(
  outline: Outline,
  progress: Progress,
  isOffered: (step: PathStep) => boolean,
): PathStep[] {
  const corePath = addCheckpoints(getCorePath(outline), listCoreMilestones(outline));
  // The finale closes the core path. Any exercise that it has left comes last.
  const core = progress.seenEnd ? [] : corePath;
  const openCore = listOpen(core, progress);
  const openLater = listLaterMilestones(outline).flatMap((each) =>
    listOpen(addCheckpoints(each.items, [each]), progress),
  );
  const isChosen = (step: PathStep): boolean =>
    progress.milestone !== undefined && getMilestoneOf(outline, step)?.id === progress.milestone;
  const unpassed = getFullPath(outline)
    .filter(isExercise)
    .filter(({ id }) => !hasPassed(progress, id));
  const recommended = openLater.find((step) => step.kind === 'exercise' && isOffered(step));
  const finales = listFinale(outline, progress);
  return [
    ...[...openCore, ...openLater].filter(isChosen),
    // Choosing a milestone again gives its skipped exercises another turn.
    ...unpassed.filter(
      (item) => isChosen(item) && getLastSkip(progress, item) < getChosenAt(progress),
    ),
    ...openCore,
    ...unpassed.filter((item) => core.includes(item) && !isSkipped(progress, item, 'again')),
    ...finales.filter(({ heart }) => heart),
    ...listAfterCorePath(outline, progress),
    ...(recommended ? [toStep('milestone', getMilestoneOf(outline, recommended)!)] : []),
    ...openLater,
    // The course's finale waits for the project, so that its summary can show it.
    ...listOpen(listProjectSteps(outline), progress),
    ...listEnding(
      outline,
      progress,
      finales.filter(({ heart }) => !heart),
    ),
    ...sortBySkip(unpassed, progress),
  ];
}

/** Offers the real apiserver's lesson from the core path's finale until a milestone is chosen. */
function listAfterCorePath(outline: Outline, progress: Progress): PathStep[] {
  const isDue = outline.isOnLinux && getCoreFinaleAt(progress) > getChosenAt(progress);
  return isDue ? listOpen(getRealApiserverLessons(outline), progress) : [];
}

/**
 * The course ends on its finale. Someone who finished the core path in 0.13.0 or earlier keeps that
 * release's order, so that an upgrade doesn't move their next step.
 */
function listEnding(outline: Outline, progress: Progress, finale: readonly Finale[]): PathStep[] {
  const epilogue = listOpen(getEpilogue(outline), progress);
  const real = listOpen(getRealApiserverLessons(outline), progress);
  if (getCoreFinaleAt(progress) < 0) return [...finale, ...epilogue, ...real];
  return [...epilogue, ...(outline.isOnLinux ? real : []), ...finale];
}

/** Nothing follows an assignment, because only the teacher knows what comes next. */
function listAssignmentSteps(
  outline: Outline,
  { items, required, projectPoints }: ResolvedAssignment,
  progress: Progress,
): PathStep[] {
  // The warm-up introduces the tools, so it keeps its place even if it earns no points.
  const bonus: PathStep[] = items.filter(
    (item) =>
      !required.includes(item) && !(isExercise(item) && item.exercise.component === warmUpId),
  );
  const isBonus = (step: PathStep): boolean =>
    step.kind === 'checkpoint'
      ? step.milestone.items.filter(isExercise).some(isBonus)
      : bonus.includes(step);
  const steps = listAssignedSteps(outline, progress);
  const main = steps.filter((step) => !isBonus(step));
  const failing = items.filter(isExercise).filter(({ id }) => !isPassing(progress, id));
  return [
    ...listOpen(main, progress, isPassing),
    ...(projectPoints === undefined ? [] : listOpen(listProjectSteps(outline), progress)),
    ...(endsCorePath(outline, required, progress) ? listFinale(outline, progress) : []),
    ...listOpen(steps.filter(isBonus), progress, isPassing),
    ...sortBySkip(failing, progress),
  ];
}

/** With core exercises left, only the path's last stretch ends it. The rest may be still to come. */
function endsCorePath(
  outline: Outline,
  required: ResolvedAssignment['required'],
  progress: Progress,
): boolean {
  const assigned = required.filter(isExercise);
  const core = getCorePath(outline).filter(isExercise);
  return (
    isMilestoneReached({ items: core }, progress) ||
    core.slice(-assigned.length).every((item) => assigned.includes(item))
  );
}

/**
 * Lists the steps of a track that are neither done nor skipped. Passing an exercise or reaching a
 * goal also closes the steps that lead up to it, because commands can't mark those as read or skipped.
 */
function listOpen(
  track: readonly PathStep[],
  progress: Progress,
  isSolved: typeof hasPassed = hasPassed,
): PathStep[] {
  return track.filter((step, index) => {
    if (step.kind === 'exercise') return !isSolved(progress, step.id) && !isSkipped(progress, step);
    const task = track.slice(index).find(({ kind }) => kind === 'exercise' || kind === 'goal');
    if (task?.kind === 'exercise' && hasPassed(progress, task.id)) return false;
    if (task?.kind === 'goal' && isReached({ name: task.id }, progress)) return false;
    if (step.kind === 'checkpoint') return isCheckpointPending(step.milestone, progress);
    return !isRead(progress, step.id) && !isSkipped(progress, step);
  });
}

/** Lists the finale of the furthest ending that the learner has earned, unless they've seen it. */
function listFinale(outline: Outline, progress: Progress): Finale[] {
  const isBuilt = (items: Milestone['items']): boolean =>
    items.some(isExercise) && isMilestoneReached({ items }, progress);
  const isEarned = {
    'moved-on': isCorePathMostlyBuilt(outline, progress),
    'short-way': isBuilt(getCorePath(outline)),
    course: isBuilt(getFullPath(outline)),
  };
  const unseen = endings.slice(endings.indexOf(progress.seenEnd as Ending) + 1);
  const ending = unseen.findLast((each) => isEarned[each]);
  if (!ending) return [];
  const heart = ending !== 'course';
  return [{ kind: 'finale', id: heart ? 'core-path' : 'course', heart, ending }];
}

/** Skipping one of these exercises again sends it to the back. */
function sortBySkip(exercises: readonly ExerciseItem[], progress: Progress): ExerciseItem[] {
  return exercises.toSorted((a, b) => getLastSkip(progress, a) - getLastSkip(progress, b));
}

/** Returns the milestone that a lesson, an exercise or a checkpoint belongs to. */
export function getMilestoneOf(outline: Outline, step?: PathStep): Milestone | undefined {
  return step?.kind === 'checkpoint' ? step.milestone : findMilestoneOf(outline, step);
}

/** Where "Next" leads from a screen, and the keys of the skips to save on the way. */
export interface Move {
  readonly to: PathStep | undefined;
  readonly skips: readonly string[];
}

/** Leaves a screen for the next step. If the screen is that step, it's skipped. */
export function moveOn(
  outline: Outline,
  progress: Progress,
  from: StepRef | undefined,
  canOffer?: StepFilter,
): Move {
  const [next] = listSteps(outline, progress, canOffer);
  if (!from || !isSameItem(from, next)) return { to: next, skips: [] };
  const key = getSkipKey(progress, from);
  const [to] = listSteps(outline, markSkipped(progress, [key], 0), canOffer);
  if (!isSameItem(from, to)) return { to, skips: [key] };
  // Nothing comes between this exercise and its second turn, so skip that too.
  const skips = [key, getSkipKey(markSkipped(progress, [key], 0), from)];
  const steps = listSteps(outline, markSkipped(progress, skips, 0), canOffer);
  return { to: steps.find((step) => !isSameItem(from, step)), skips };
}

/** Returns the step that leaving this screen would skip. A front end asks the learner first. */
export function findStepToSkip(
  outline: Outline,
  progress: Progress,
  from: StepRef,
  canOffer?: StepFilter,
): PathStep | undefined {
  const [next] = listSteps(outline, progress, canOffer);
  return isSameItem(from, next) ? next : undefined;
}

/**
 * Returns the exercise for a command that names none: the one that was last edited or graded unless
 * it passes, then the first open one, and finally any that doesn't pass.
 */
export function currentExercise(outline: Outline, progress: Progress): Exercise | undefined {
  const all = getFullPath(outline).filter(isExercise);
  return [
    ...all.filter((item) => isSameItem(item, progress.current)),
    ...listSteps(outline, progress).filter((step) => step.kind === 'exercise'),
    ...all,
  ].find(({ id }) => !isPassing(progress, id))?.exercise;
}
