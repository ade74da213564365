import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readGoals } from '../../cluster/index.ts';
import { readLessons } from '../../content/lessons.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { listAssignedItems } from '../outline/assigned-items.ts';
import { buildOutline } from '../outline/build-outline.ts';
import { listLaterMilestones } from '../outline/outline.ts';
import { planMilestones } from './milestone-plan.ts';
import { estimateHours } from './week.ts';

const catalog = readCatalog(courseRoot);
const goals = readGoals(courseRoot);
const outline = buildOutline(readLessons(courseRoot), catalog);
const plan = (length: number | undefined, chosen: number[] = []) =>
  planMilestones(outline, { period: 'week', length, chosen });
const listNumbers = (length: number | undefined, chosen: number[] = []) =>
  plan(length, chosen).map(({ milestones }) => milestones.map(({ number }) => number).join());

it('teaches the core path, the chosen milestones, and then the recommended ones', () => {
  expect(listNumbers(8, [19, 10])).toEqual(['1,2,3', '4,5,6', '7,8', '19', '10', '9', '11', '12']);
});

it('stops within the core path if there are too few weeks', () => {
  expect(listNumbers(2)).toEqual(['1,2,3', '4,5,6']);
});

it('ends after the chosen milestones if no length is given', () => {
  expect(listNumbers(undefined, [12])).toEqual(['1,2,3', '4,5,6', '7,8', '12']);
});

it('names each week after its milestones', () => {
  expect(plan(4, [11]).map(({ title }) => title)).toEqual([
    'Milestones 1 to 3',
    'Milestones 4 to 6',
    'Milestones 7 and 8',
    'Write an operator',
  ]);
});

it('assigns every exercise once in fourteen weeks, in the order that a learner meets them', () => {
  const weeks = plan(14);
  expect(weeks.flatMap(({ exercises }) => exercises).sort()).toEqual(
    catalog.map(({ id }) => id).sort(),
  );
  for (const week of weeks) expect(listAssignedItems(outline, week)).toEqual(week.items);
});

it.each(listLaterMilestones(outline).map(({ number }) => number))(
  'assigns no goal before its lesson when milestone %i follows the core path',
  (number) => {
    const weeks = plan(4, [number]);
    for (const [index, week] of weeks.entries()) {
      const lessons = weeks.slice(0, index + 1).flatMap((each) => each.lessons);
      const tasks = goals.filter(({ name }) => week.goals.includes(name));
      expect(tasks).toHaveLength(week.milestones.length);
      expect(lessons).toEqual(expect.arrayContaining(tasks.map(({ lesson }) => lesson)));
    }
  },
);

it.each([
  [15, [], '--weeks is 15, but the whole course takes 14 weeks.'],
  [4, [11, 19], '--weeks is 4, but the core path takes 3 weeks'],
  [8, [11, 11], '--milestones lists 11 twice.'],
  [8, [3], "--milestones lists 3, which isn't a later milestone."],
  [8, [20], "--milestones lists 20, which isn't a later milestone."],
])('rejects %i weeks with the milestones %j', (length, chosen, message) => {
  expect(() => plan(length, chosen)).toThrow(message);
});

it('matches the milestones and hours in docs/plan.md', () => {
  const path = join(courseRoot, 'docs', 'plan.md');
  const rows = plan(14).map((week) => {
    const milestones = week.milestones.map(({ number, title }) => `${number}. ${title}`);
    return `| ${week.number} | ${milestones.join('; ')} | ${estimateHours(week)} |\n`;
  });
  const table = /(?<=\| Milestones \| Hours \|\n[-|]+\n)(\|.*\n)*/;
  const wanted = readFileSync(path, 'utf8').replace(table, rows.join(''));
  if (process.env.RECORD === '1') writeFileSync(path, wanted);
  expect(readFileSync(path, 'utf8')).toBe(wanted);
  expect(wanted).toContain(rows[0]);
});
