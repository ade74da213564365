import { projectExercise } from '../../classroom/index.ts';
import { UsageError } from '../../platform/index.ts';
import {
  getProjectLessons,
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
  /** The later milestones to teach first, in order, by name or number. */
  readonly chosen: readonly string[];
  /** Whether the final project takes the last week. */
  readonly endsWithProject?: boolean | undefined;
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
  const chosen = resolveMilestones(outline, request.chosen);
  const groups = [...core, ...[...new Set([...chosen, ...later])].map((milestone) => [milestone])];
  const projectLength = request.endsWithProject ? 1 : 0;
  const minLength = core.length + chosen.length + projectLength;
  const maxLength = groups.length + projectLength;
  const { period, length = minLength } = request;
  if (length > maxLength) {
    throw new UsageError(
      `--${period}s is ${length}, but the whole course takes ${maxLength} ${period}s.`,
      `Use --${period}s ${maxLength}. To leave a ${period} free, add --skip with its date.`,
    );
  }
  if (chosen.length > 0 && length < minLength - projectLength) {
    throw new UsageError(
      `--${period}s is ${length}, but the core path takes ${core.length} ${period}s, and each of your milestones takes one more.`,
      `Use --${period}s ${minLength}, or choose fewer milestones.`,
    );
  }
  if (request.endsWithProject && length < minLength) {
    throw new UsageError(
      `--${period}s is ${length}, which leaves no ${period} for the final project.`,
      `Use --${period}s ${minLength}, or leave out --project.`,
    );
  }
  const weeks = groups
    .slice(0, length - projectLength)
    .map((milestones, index) => toWeek(milestones, index + 1));
  return request.endsWithProject ? [...weeks, toProjectWeek(outline, length)] : weeks;
}

/** Lists milestones one per line, with the names that `--milestones` takes. */
export function formatMilestoneList(milestones: readonly Milestone[]): string {
  return milestones.map(({ name, title }) => `  ${name.padEnd(10)} ${title}`).join('\n');
}

function groupCoreMilestones(core: readonly Milestone[]): Milestone[][] {
  return Array.from({ length: Math.ceil(core.length / coreMilestonesPerWeek) }, (_, week) =>
    core.slice(week * coreMilestonesPerWeek, (week + 1) * coreMilestonesPerWeek),
  );
}

function resolveMilestones(outline: Outline, words: readonly string[]): Milestone[] {
  const milestones = words.map((word) => resolveMilestone(outline, word));
  const repeated = milestones.find((each, index) => milestones.indexOf(each) < index);
  if (!repeated) return milestones;
  const spellings = new Set(words.filter((_, index) => milestones[index] === repeated));
  throw new UsageError(
    `--milestones lists the same milestone twice: ${[...spellings].join(' and ')}.`,
    'List each milestone once.',
  );
}

function resolveMilestone(outline: Outline, word: string): Milestone {
  const milestone = outline.milestones.find(
    ({ name, number }) => name === word.toLowerCase() || number === Number(word),
  );
  if (milestone && !milestone.heart) return milestone;
  throw new UsageError(
    milestone
      ? `--milestones lists ${word}, which is on the core path and always comes first.`
      : `--milestones lists "${word}", but there is no such milestone.`,
    `Choose from these names:\n${formatMilestoneList(listLaterMilestones(outline))}`,
  );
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

function toProjectWeek(outline: Outline, number: number): Week {
  const items = getProjectLessons(outline);
  return {
    number,
    title: projectExercise.title,
    lessons: items.map(({ id }) => id),
    exercises: [projectExercise.id],
    items,
    goals: [],
    milestones: [],
    hasProject: true,
  };
}

function formatTitle(milestones: readonly Milestone[]): string {
  const first = milestones[0]!;
  const last = milestones.at(-1)!;
  if (first === last) return first.title;
  return `Milestones ${first.number} ${milestones.length === 2 ? 'and' : 'to'} ${last.number}`;
}
