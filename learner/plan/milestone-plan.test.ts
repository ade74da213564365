import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readGoals } from '../../cluster/index.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { coursePath } from '../../exercises/course-path.ts';
import { courseRoot } from '../../grader/index.ts';
import { getCourseLessons } from '../../test/support/course-lessons.ts';
import { listAssignedItems } from '../outline/assigned-items.ts';
import { buildOutline } from '../outline/build-outline.ts';
import { listLaterMilestones } from '../outline/outline.ts';
import { planMilestones } from './milestone-plan.ts';
import { estimateHours } from './week.ts';

const catalog = readCatalog(courseRoot);
const goals = readGoals(courseRoot);
const outline = buildOutline(getCourseLessons(), catalog);
const plan = (length: number | undefined, chosen: string[] = []) =>
  planMilestones(outline, { period: 'week', length, chosen });
const listNumbers = (length: number | undefined, chosen: string[] = []) =>
  plan(length, chosen).map(({ milestones }) => milestones.map(({ number }) => number).join());

it('teaches the core path, the chosen milestones, and then the recommended ones', () => {
  expect(listNumbers(8, ['etcd', 'networking'])).toEqual([
    '1,2,3',
    '4,5,6',
    '7,8',
    '19',
    '10',
    '9',
    '11',
    '12',
  ]);
});

it('accepts names in any case, mixed with numbers', () => {
  expect(listNumbers(undefined, ['ETCD', '011', 'Batch']).slice(3)).toEqual(['19', '11', '17']);
});

it('gives every milestone its own name, which is one word and not a number', () => {
  const names = outline.milestones.map(({ name }) => name);
  expect(names).toEqual([...new Set(names)].filter((name) => /^[a-z][a-z-]*$/.test(name)));
});

/** Never change a row: each has a released number, its name, and an exercise that it teaches. */
const releasedMilestones = [
  ['9', 'rollouts', 'controllers/deployment-rollout'],
  ['10', 'networking', 'proxy/network-policy'],
  ['11', 'operators', 'controllers/operator'],
  ['12', 'databases', 'controllers/statefulset'],
  ['13', 'security', 'apiserver/rbac-authorizer'],
  ['14', 'packaging', 'addons/helm-values'],
  ['15', 'scheduling', 'scheduler/scheduling-cycle'],
  ['16', 'failover', 'controllers/node-lifecycle'],
  ['17', 'batch', 'controllers/job'],
  ['18', 'scaling', 'addons/horizontal-pod-autoscaler'],
  ['19', 'etcd', 'etcd/raft-log-replication'],
] as const;
const unnamed = {
  title: 'New',
  summary: 'New.',
  goal: 'bakery',
  lessons: [],
  exercises: ['etcd/lease'],
};

it.each(releasedMilestones)('keeps the meaning of the number %s', (number, _, exercise) => {
  expect(plan(undefined, [number]).at(-1)!.exercises).toContain(exercise);
});

it.each([
  ['as it is', coursePath],
  ['with a new core milestone', { ...coursePath, core: [unnamed, ...coursePath.core] }],
  ['with a new later milestone', { ...coursePath, later: [unnamed, ...coursePath.later] }],
  ['in another order', { ...coursePath, later: coursePath.later.toReversed() }],
])('keeps the meaning of released names on the path %s', (_, path) => {
  const changed = buildOutline(getCourseLessons(), catalog, path);
  for (const [, name, exercise] of releasedMilestones) {
    const weeks = planMilestones(changed, { period: 'week', chosen: [name] });
    expect(weeks.at(-1)!.exercises, name).toContain(exercise);
  }
});

it('stops within the core path if there are too few weeks', () => {
  expect(listNumbers(2)).toEqual(['1,2,3', '4,5,6']);
});

it('ends after the chosen milestones if no length is given', () => {
  expect(listNumbers(undefined, ['databases'])).toEqual(['1,2,3', '4,5,6', '7,8', '12']);
});

it('names each week after its milestones', () => {
  expect(plan(4, ['operators']).map(({ title }) => title)).toEqual([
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

it.each(listLaterMilestones(outline).map(({ name }) => name))(
  'assigns no goal before its lesson when the milestone %s follows the core path',
  (milestone) => {
    const weeks = plan(4, [milestone]);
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
  [4, ['11', '19'], '--weeks is 4, but the core path takes 3 weeks'],
  [8, ['11', '11'], '--milestones lists the same milestone twice: 11.'],
  [8, ['11', 'Operators'], '--milestones lists the same milestone twice: 11 and Operators.'],
  [8, ['etcd', '11', '19'], '--milestones lists the same milestone twice: etcd and 19.'],
  [8, ['3'], '--milestones lists 3, which is on the core path'],
  [8, ['watches'], '--milestones lists watches, which is on the core path'],
  [8, ['20'], '--milestones lists "20", but there is no such milestone.'],
  [8, ['raft'], '--milestones lists "raft", but there is no such milestone.'],
])('rejects %i weeks with the milestones %j', (length, chosen, message) => {
  expect(() => plan(length, chosen)).toThrow(message);
});

it.each([
  [4, ['11', '19'], 'Use --weeks 5,'],
  [8, ['raft'], 'operators  Write an operator'],
])('says what to use instead of %i weeks with the milestones %j', (length, chosen, advice) => {
  const error = expect.objectContaining({ fix: expect.stringContaining(advice) });
  expect(() => plan(length, chosen)).toThrow(error);
});

it('numbers the weeks from 1, and lists their lessons apart from their exercises', () => {
  const weeks = plan(2);
  expect(weeks.map(({ number }) => number)).toEqual([1, 2]);
  expect(weeks[0]!.lessons).not.toContain('start/warm-up');
});

it('matches the milestones and hours in docs/plan.md', () => {
  const path = join(courseRoot, 'docs', 'plan.md');
  const rows = plan(14).map((week) => {
    const milestones = week.milestones.map(({ name, title, heart }) =>
      heart ? title : `${title} (\`${name}\`)`,
    );
    return `| ${week.number} | ${milestones.join('; ')} | ${estimateHours(week)} |\n`;
  });
  const table = /(?<=\| Milestones \| Hours \|\n[-|]+\n)(\|.*\n)*/;
  const wanted = readFileSync(path, 'utf8').replace(table, rows.join(''));
  if (process.env.RECORD === '1') writeFileSync(path, wanted);
  expect(readFileSync(path, 'utf8')).toBe(wanted);
  expect(wanted).toContain(rows[0]);
});
