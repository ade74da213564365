import { finaleId } from '../../cluster/index.ts';
import { listLessonSimulations, storyId } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import {
  currentExercise,
  formatCheckpointTitle,
  isDone,
  itemsOf,
  type Milestone,
  nextStep,
  type Outline,
  type OutlineItem,
  type PathStep,
  type Progress,
  skipCheckpoint,
  stepAfter,
  stepAfterCheckpoint,
  titleOf,
} from '../../learner/index.ts';
import { type Challenge, isEndingDue, listChallenges } from '../../presenter/index.ts';
import { contentsAddress, lessonAddress, milestonesAddress } from '../frame/addresses.ts';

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
    | 'milestones'
    | 'map';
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
    { hash: 'map', kind: 'map', id: '', redirect: contentsAddress },
    milestones,
    finale,
    summary,
  ];
}

/** Picks what opens without a hash: the exercise that was last open, unless it has passed. */
export function findStartRoute(outline: Outline, progress: Progress): Route {
  const next = nextStep(outline, progress);
  if (next?.kind === 'checkpoint') return toRoute(next);
  if (isEndingDue(outline, progress)) return summary;
  const findExercise = (id?: string | null) =>
    itemsOf(outline).find((item) => item.kind === 'exercise' && item.id === id);
  const last = progress.place.screen === 'exercise' && findExercise(progress.place.id);
  const item =
    last && !isDone(last, progress) ? last : findExercise(currentExercise(outline, progress)?.id);
  return item ? toRoute(item) : summary;
}

/** Returns where Next leads. Only the summary of a finished course has nowhere to go. */
export function findNextRoute(
  from: Route,
  outline: Outline,
  progress: Progress,
): Route | undefined {
  if (from.kind === 'finale') return summary;
  const next = nextStep(outline, progress);
  if (next?.kind === 'checkpoint' && from.kind !== 'checkpoint' && from.id === progress.current?.id)
    return toRoute(next);
  const afterLeaving = from.kind === 'checkpoint' ? skipCheckpoint(progress, from.id) : progress;
  if (from.kind !== 'summary' && isEndingDue(outline, afterLeaving)) return finale;
  const step = findNextStep(from, outline, progress);
  if (step) return toRoute(step);
  return from.kind === 'summary' ? undefined : summary;
}

function findNextStep(
  { kind, id }: Route,
  outline: Outline,
  progress: Progress,
): PathStep | undefined {
  if (kind === 'exercise' || kind === 'scene')
    return stepAfter(outline, progress, { kind: 'exercise', id });
  const milestone = kind === 'checkpoint' && outline.milestones.find((each) => each.id === id);
  return milestone
    ? stepAfterCheckpoint(outline, progress, milestone)
    : nextStep(outline, progress);
}

function toRoute(item: PathStep): Route {
  if (item.kind === 'checkpoint') return toCheckpointRoute(item.milestone);
  if (item.kind === 'milestone') return milestones;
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
