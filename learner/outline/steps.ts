import { finalProject } from '../../exercises/index.ts';
import { formatOpenStep, getExerciseSteps } from '../../grader/index.ts';
import { msg, t } from '../../text/messages.ts';
import { findOpenStep, listPassingSteps } from '../progress/exercise-progress.ts';
import type { Progress } from '../progress/progress-state.ts';
import { formatCheckpointTitle } from './checkpoints.ts';
import { isMilestoneReached } from './milestones.ts';
import {
  getAssignedPath,
  getProjectLessons,
  isExercise,
  type Milestone,
  type Outline,
  type OutlineItem,
  titleOf,
} from './outline.ts';

/** Where "Next" can lead. A `milestone` step is the choice of one, and carries the one we recommend. */
export type PathStep = TrackStep | MilestoneStep<'milestone'> | typeof projectStep | Finale;

/** A step of the core path, a milestone or an assignment. */
export type TrackStep = OutlineItem | MilestoneStep<'checkpoint'>;

/** The final project is a goal without a milestone. */
export const projectStep = {
  kind: 'goal',
  id: finalProject.goal,
  heart: false,
  summary: msg('Write a whole controller in any language, and make it survive failures.'),
} as const;

/** A course without the project's lesson has no project. */
export function listProjectSteps(outline: Outline): PathStep[] {
  const lessons = getProjectLessons(outline);
  return lessons.length > 0 ? [...lessons, projectStep] : [];
}

interface MilestoneStep<Kind> extends Pick<Milestone, 'id' | 'heart'> {
  readonly kind: Kind;
  readonly milestone: Milestone;
}

/**
 * The finish lines that a learner can reach, in order: the end of the core path with some exercises
 * left (`moved-on`) or none (`short-way`), and the end of the whole course. `seenEnd` stores them.
 */
export const endings = ['moved-on', 'short-way', 'course'] as const;
export type Ending = (typeof endings)[number];

/** The scene and the summary that end the core path, or the whole course. */
export interface Finale {
  readonly kind: 'finale';
  readonly id: 'core-path' | 'course';
  readonly heart: boolean;
  readonly ending: Ending;
}

export function toStep<Kind extends 'checkpoint' | 'milestone'>(
  kind: Kind,
  milestone: Milestone,
): MilestoneStep<Kind> {
  return { kind, id: milestone.id, heart: milestone.heart, milestone };
}

export function isItem(step: PathStep): step is OutlineItem {
  return step.kind === 'lesson' || step.kind === 'exercise';
}

export function formatStepTitle(step: PathStep): string {
  if (isItem(step)) return titleOf(step);
  if (step.kind === 'checkpoint') return formatCheckpointTitle(step.milestone);
  if (step.kind === 'milestone') return t('Choose a milestone');
  if (step.kind === 'goal') return t('Final project');
  return step.heart ? t('The end of the core path') : t('The end of the course');
}

/** Names the step to do next in an exercise. It's undefined until one passes, and once all do. */
export function describeOpenStep(item: PathStep, progress: Progress): string | undefined {
  if (item.kind !== 'exercise') return undefined;
  const steps = getExerciseSteps(item.exercise);
  const open = findOpenStep(progress, item.id, steps);
  const isStarted = listPassingSteps(progress, item.id, steps).length > 0;
  return open && isStarted ? formatOpenStep(open, item.exercise) : undefined;
}

/** Returns a step's title. An exercise that's partly done also says where it continues. */
export function formatPosition(item: PathStep, progress: Progress): string {
  const title = formatStepTitle(item);
  const step = describeOpenStep(item, progress);
  return step ? t('{title} ({step})', { title, step }) : title;
}

/** Returns the command that takes a step without the UI. */
export function formatStepCommand(step: PathStep): string {
  if (isItem(step)) return `npx course ${step.kind === 'lesson' ? 'read' : 'open'} ${step.id}`;
  if (step.kind === 'checkpoint') return `npx course quiz checkpoint-${step.milestone.number}`;
  if (step.kind === 'goal') return `npx course cluster goal ${step.id}`;
  return step.kind === 'finale' ? 'npx course scene finale' : 'npx course list';
}

/** Lists the items, with each milestone's checkpoint after the last of its items among them. */
export function addCheckpoints(
  items: readonly OutlineItem[],
  milestones: readonly Milestone[],
): TrackStep[] {
  const closing = milestones.map((each) => items.findLast((item) => each.items.includes(item)));
  return items.flatMap((item): TrackStep[] => {
    const milestone = milestones[closing.indexOf(item)];
    return milestone ? [item, toStep('checkpoint', milestone)] : [item];
  });
}

/**
 * Lists an assignment's items, and the checkpoint of each milestone that it finishes. Earlier
 * assignments may have covered part of that milestone.
 */
export function listAssignedSteps(outline: Outline, progress: Progress): TrackStep[] {
  const assigned = getAssignedPath(outline);
  const finished = outline.milestones.filter(({ items }) => {
    const exercises = items.filter(isExercise);
    const others = exercises.filter((item) => !assigned.includes(item));
    return others.length < exercises.length && isMilestoneReached({ items: others }, progress);
  });
  return addCheckpoints(assigned, finished);
}
