import { finaleId } from '../../cluster/index.ts';
import { listLessonSimulations, storyId } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import {
  findStepToSkip,
  formatCheckpointTitle,
  isDone,
  isSkipped,
  itemsOf,
  listSteps,
  type Milestone,
  type Move,
  moveOn,
  type Outline,
  type OutlineItem,
  type PathStep,
  type Progress,
  titleOf,
} from '../../learner/index.ts';
import { type Challenge, findItem, listChallenges } from '../../presenter/index.ts';
import { lessonAddress, milestonesAddress } from '../frame/addresses.ts';
import { worksInBrowser } from '../frame/site-steps.ts';

/** Something that `workbench.html#<hash>` opens. People bookmark these, so they must not change. */
export interface Route {
  readonly hash: string;
  readonly kind:
    | 'exercise'
    | 'scene'
    | 'simulation'
    | 'challenge'
    | 'checkpoint'
    | 'recap'
    | 'story'
    | 'finale'
    | 'summary'
    | 'lesson'
    | 'milestones';
  readonly id: string;
  /** The title of its lesson or exercise, if it has one. */
  readonly title?: string;
  /** The address of another page that shows it. */
  readonly redirect?: string;
}

const finale: Route = { hash: 'finale', kind: 'finale', id: finaleId };
const milestones: Route = {
  hash: 'milestones',
  kind: 'milestones',
  id: '',
  redirect: milestonesAddress,
};
const summary: Route = { hash: 'summary', kind: 'summary', id: '' };

/** Lists everything that has an address in the workbench. */
export function listRoutes(outline: Outline): Route[] {
  return [
    ...itemsOf(outline).flatMap((item) => [toRoute(item), ...listDemoRoutes(item)]),
    ...listLessonSimulationRoutes(outline),
    ...outline.milestones.map(toCheckpointRoute),
    ...listChallenges(itemsOf(outline)).map(toChallengeRoute),
    { hash: 'recap', kind: 'recap', id: '' },
    { hash: `simulation/${storyId}`, kind: 'story', id: storyId },
    milestones,
    finale,
    summary,
  ];
}

/**
 * Picks what opens without a hash: the exercise that the learner is editing, or else the next step.
 * If that's on another page, it's the first open exercise.
 */
export function findStartRoute(outline: Outline, progress: Progress): Route {
  const step =
    findEditedExercise(outline, progress) ??
    listSteps(outline, progress, worksInBrowser).find(
      ({ kind }, index) =>
        kind === 'exercise' || (index === 0 && kind !== 'lesson' && kind !== 'milestone'),
    );
  return step ? toRoute(step) : summary;
}

/** Like `findStartRoute`, but follows the next step to another page, such as a lesson. */
export function findContinueRoute(outline: Outline, progress: Progress): Route {
  const step =
    findEditedExercise(outline, progress) ?? listSteps(outline, progress, worksInBrowser)[0];
  return step ? toRoute(step) : summary;
}

function findEditedExercise(outline: Outline, progress: Progress): OutlineItem | undefined {
  const current = progress.current && findItem(outline, progress.current);
  if (current?.kind !== 'exercise') return undefined;
  return isDone(current, progress) || isSkipped(progress, current) ? undefined : current;
}

/** Returns where Next leads. Only the summary of a finished course has nowhere to go. */
export function findNextRoute(
  from: Route,
  outline: Outline,
  progress: Progress,
): Move & { readonly route: Route | undefined; readonly skipped: PathStep | undefined } {
  // A scene is part of its exercise's page.
  const step = from.kind === 'scene' ? { ...from, kind: 'exercise' } : from;
  const skipped = findStepToSkip(outline, progress, step, worksInBrowser);
  const move = { ...moveOn(outline, progress, step, worksInBrowser), skipped };
  if (move.to && from.kind !== 'finale') return { ...move, route: toRoute(move.to) };
  return { ...move, route: from.kind === 'summary' ? undefined : summary };
}

function toRoute(item: PathStep): Route {
  if (item.kind === 'checkpoint') return toCheckpointRoute(item.milestone);
  if (item.kind === 'milestone' || item.kind === 'goal') return milestones;
  if (item.kind === 'finale') return finale;
  const { kind, id } = item;
  const route = { kind, id, title: titleOf(item), hash: id };
  return kind === 'lesson'
    ? { ...route, hash: `lesson/${id}`, redirect: lessonAddress(id) }
    : route;
}

function toCheckpointRoute(milestone: Milestone): Route {
  const { id } = milestone;
  return {
    hash: `checkpoint/${id}`,
    kind: 'checkpoint',
    id,
    title: formatCheckpointTitle(milestone),
  };
}

function toChallengeRoute({ id, title }: Challenge): Route {
  return { hash: `challenge/${id}`, kind: 'challenge', id, title };
}

function listLessonSimulationRoutes(outline: Outline): Route[] {
  const ids = listLessonSimulations(courseRoot).map(({ id }) => id);
  return itemsOf(outline)
    .filter(({ id }) => ids.includes(id))
    .map((item) => ({
      hash: `simulation/${item.id}`,
      kind: 'simulation',
      id: item.id,
      title: titleOf(item),
    }));
}

function listDemoRoutes(item: OutlineItem): Route[] {
  if (item.kind === 'lesson') return [];
  const { id, title, hasScene, simulation } = item.exercise;
  const route = (kind: Route['kind']): Route[] => [{ hash: `${kind}/${id}`, kind, id, title }];
  return [...(hasScene ? route('scene') : []), ...(simulation === id ? route('simulation') : [])];
}
