import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import type { Goal } from '../../cluster/index.ts';
import { parseContentJson } from '../../exercises/index.ts';
import { listAssignedItems } from '../outline/assigned-items.ts';
import type { Outline } from '../outline/outline.ts';
import type { Week } from './week.ts';

const outageLesson = 'addons/cascading-failures';
const ids = v.array(v.string());
const PlanSchema = v.strictObject({
  weeks: v.array(v.strictObject({ title: v.string(), lessons: ids, exercises: ids })),
});

/**
 * Reads the twelve weeks that teach one component after another. Each goal goes in the week that
 * teaches the last lesson it needs, or in none if the plan skips one. Throws AuthorError.
 */
export function readComponentPlan(root: string, outline: Outline, goals: readonly Goal[]): Week[] {
  const path = join(root, 'lessons', 'plan.json');
  const { weeks } = parseContentJson(PlanSchema, readFileSync(path, 'utf8'), path);
  const goalWeeks = goals.map((goal) => {
    const needed = listNeededLessons(outline, goal).map((lesson) =>
      weeks.findIndex(({ lessons }) => lessons.includes(lesson)),
    );
    return needed.includes(-1) ? undefined : Math.max(...needed);
  });
  return weeks.map((week, index) => ({
    ...week,
    number: index + 1,
    items: listAssignedItems(outline, week),
    goals: goals.filter((_, goalIndex) => goalWeeks[goalIndex] === index).map(({ name }) => name),
    milestones: [],
  }));
}

/**
 * Lists a goal's own lessons and those of its exercises. An outage spans many components, so it
 * needs the lesson on outages instead of all of theirs.
 */
function listNeededLessons(outline: Outline, goal: Goal): string[] {
  const { kind, lesson, stageLessons = [], exercises } = goal;
  if (kind === 'outage') return [lesson, outageLesson];
  return listAssignedItems(outline, { lessons: [lesson, ...stageLessons], exercises })
    .filter((item) => item.kind === 'lesson')
    .map(({ id }) => id);
}
