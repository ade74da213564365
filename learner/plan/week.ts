import { projectExercise } from '../../classroom/index.ts';
import { sum } from '../../platform/index.ts';
import { minutesLeft } from '../outline/active-path.ts';
import type { AssignedIds } from '../outline/assigned-items.ts';
import { getCheckpointMinutes } from '../outline/checkpoints.ts';
import type { Milestone, OutlineItem } from '../outline/outline.ts';
import { noProgress } from '../progress/progress-state.ts';

/** How long students have for each assignment. A workshop covers a week's work in a day. */
export type Period = 'week' | 'day';

/** One assignment of a plan. */
export interface Week extends AssignedIds {
  /** 1-based. */
  readonly number: number;
  readonly title: string;
  /** Its lessons and exercises in working order. */
  readonly items: readonly OutlineItem[];
  readonly goals: readonly string[];
  /** The milestones that it consists of. The plan by component has none. */
  readonly milestones: readonly Milestone[];
  /** True for the week of the final project, which is among its `exercises` but not its `items`. */
  readonly hasProject?: boolean;
}

/** Returns a title such as `Week 4: Write an operator`. */
export function formatWeekTitle({ number, title }: Week, period: Period): string {
  return `${period === 'week' ? 'Week' : 'Day'} ${number}: ${title}`;
}

/** Returns the estimated time for a week and its checkpoints, rounded up to the next half hour. */
export function estimateHours({ items, milestones, hasProject }: Week): number {
  const minutes = minutesLeft(items, noProgress) + sum(milestones.map(getCheckpointMinutes));
  return Math.ceil((minutes + (hasProject ? projectExercise.minutes : 0)) / 30) / 2;
}
