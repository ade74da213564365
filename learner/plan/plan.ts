import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import type { Goal } from '../../cluster/index.ts';
import { parseContentJson } from '../../exercises/index.ts';
import { minutesLeft } from '../outline/active-path.ts';
import { type AssignedIds, listAssignedItems } from '../outline/assigned-items.ts';
import type { Outline, OutlineItem } from '../outline/outline.ts';
import { noProgress } from '../progress/progress-state.ts';

const outageLesson = 'addons/cascading-failures';
const ids = v.array(v.string());
const PlanSchema = v.strictObject({
  weeks: v.array(v.strictObject({ title: v.string(), lessons: ids, exercises: ids })),
});

/** One week of the term plan. */
export interface Week extends AssignedIds {
  /** 1-based. */
  readonly number: number;
  readonly title: string;
  /** Its lessons and exercises in working order. */
  readonly items: readonly OutlineItem[];
  readonly goals: readonly string[];
}

/**
 * Reads the term plan of the course in `root`. Each goal goes in the week that teaches the last
 * exercise it needs, or in none if the plan skips one of their lessons. An outage spans many
 * components, so it goes in the week of the lesson on outages. Throws AuthorError.
 */
export function readPlan(root: string, outline: Outline, goals: readonly Goal[]): Week[] {
  const path = join(root, 'lessons', 'plan.json');
  const { weeks } = parseContentJson(PlanSchema, readFileSync(path, 'utf8'), path);
  const lessonWeek = (id: string): number => {
    const [lesson] = listAssignedItems(outline, { lessons: [], exercises: [id] }).filter(
      ({ kind }) => kind === 'lesson',
    );
    return weeks.findIndex(({ lessons }) => lessons.includes(lesson?.id ?? ''));
  };
  const goalWeeks = goals.map(({ kind, exercises }) => {
    if (kind === 'outage') return weeks.findIndex(({ lessons }) => lessons.includes(outageLesson));
    const needed = exercises.map(lessonWeek);
    return needed.includes(-1) ? undefined : Math.max(...needed);
  });
  return weeks.map((week, index) => ({
    ...week,
    number: index + 1,
    items: listAssignedItems(outline, week),
    goals: goals.filter((_, goalIndex) => goalWeeks[goalIndex] === index).map(({ name }) => name),
  }));
}

/** Returns the estimated time for the items in hours, rounded up to the next half hour. */
export function estimateHours(items: readonly OutlineItem[]): number {
  return Math.ceil(minutesLeft(items, noProgress) / 30) / 2;
}
