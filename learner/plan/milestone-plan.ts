import { UsageError } from '../../platform/index.ts';
import {
  isExercise,
  listCoreMilestones,
  listLaterMilestones,
  type Milestone,
  type Outline,
} from '../outline/outline.ts';
import type { Period, Week } from './week.ts';

/** What a teacher asks for. */
export interface PlanRequest {
  readonly period: Period;
  /** The number of weeks or days. Defaults to what the core path and the chosen milestones need. */
  readonly length?: number | undefined;
  /** The numbers of the later milestones to teach first, in order. */
  readonly chosen: readonly number[];
}

/** Three core milestones take about as long as a later one. */
const coreMilestonesPerWeek = 3;

/**
 * Plans the course that a learner gets: the core path, and then one later milestone per week. Weeks
 * beyond the chosen milestones follow the recommended order. Throws UsageError.
 */
export function planMilestones(outline: Outline, request: PlanRequest): Week[] {
  const core = groupCoreMilestones(listCoreMilestones(outline));
  const later = listLaterMilestones(outline);
  const chosen = resolveMilestones(later, request.chosen);
  const groups = [...core, ...[...new Set([...chosen, ...later])].map((milestone) => [milestone])];
  const { period, length = core.length + chosen.length } = request;
  if (length > groups.length) {
    throw new UsageError(
      `--${period}s is ${length}, but the whole course takes ${groups.length} ${period}s.`,
      `Use --${period}s ${groups.length}. To leave a ${period} free, add --skip with its date.`,
    );
  }
  if (chosen.length > 0 && length < core.length + chosen.length) {
    throw new UsageError(
      `--${period}s is ${length}, but the core path takes ${core.length} ${period}s, and each of your milestones takes one more.`,
      `Use --${period}s ${core.length + chosen.length}, or choose fewer milestones.`,
    );
  }
  return groups.slice(0, length).map((milestones, index) => toWeek(milestones, index + 1));
}

/** Lists milestones one per line, with the numbers that `--milestones` takes. */
export function formatMilestoneList(milestones: readonly Milestone[]): string {
  return milestones
    .map(({ number, title }) => `${String(number).padStart(4)}  ${title}`)
    .join('\n');
}

function groupCoreMilestones(core: readonly Milestone[]): Milestone[][] {
  return Array.from({ length: Math.ceil(core.length / coreMilestonesPerWeek) }, (_, week) =>
    core.slice(week * coreMilestonesPerWeek, (week + 1) * coreMilestonesPerWeek),
  );
}

function resolveMilestones(later: readonly Milestone[], numbers: readonly number[]): Milestone[] {
  return numbers.map((number, index) => {
    if (numbers.indexOf(number) < index) {
      throw new UsageError(`--milestones lists ${number} twice.`, 'List each milestone once.');
    }
    const milestone = later.find((each) => each.number === number);
    if (milestone) return milestone;
    throw new UsageError(
      `--milestones lists ${number}, which isn't a later milestone.`,
      `The core path always comes first. Choose from these:\n${formatMilestoneList(later)}`,
    );
  });
}

function toWeek(milestones: readonly Milestone[], number: number): Week {
  const items = milestones.flatMap((milestone) => milestone.items);
  return {
    number,
    title: formatTitle(milestones),
    lessons: items.filter(({ kind }) => kind === 'lesson').map(({ id }) => id),
    exercises: items.filter(isExercise).map(({ id }) => id),
    items,
    goals: milestones.map(({ goal }) => goal),
    milestones,
  };
}

function formatTitle(milestones: readonly Milestone[]): string {
  const first = milestones[0]!;
  const last = milestones.at(-1)!;
  if (first === last) return first.title;
  return `Milestones ${first.number} ${milestones.length === 2 ? 'and' : 'to'} ${last.number}`;
}
