import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readGoals } from '../../cluster/index.ts';
import { findEarlyTerms } from '../../content/early-terms.ts';
import { readGlossary } from '../../content/glossary.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { getCourseLessons } from '../../test/support/course-lessons.ts';
import { buildOutline } from '../outline/build-outline.ts';
import { listPathTexts } from '../outline/core-path-texts.ts';
import { readComponentPlan } from './component-plan.ts';
import { estimateHours } from './week.ts';
import { formatAssignment } from './week-assignment.ts';

const lessons = getCourseLessons();
const goals = readGoals(courseRoot);
const weeks = readComponentPlan(courseRoot, buildOutline(lessons, readCatalog(courseRoot)), goals);
const plannedItems = weeks.flatMap(({ items }) => items);

it('has twelve weeks and lists only existing items, each once', () => {
  const idsOf = (wantedKind: string) =>
    plannedItems.filter(({ kind }) => kind === wantedKind).map(({ id }) => id);
  expect(weeks).toHaveLength(12);
  expect(idsOf('lesson')).toEqual(weeks.flatMap((week) => week.lessons));
  expect(idsOf('exercise')).toEqual(weeks.flatMap((week) => week.exercises));
  expect(new Set(plannedItems).size).toBe(plannedItems.length);
});

it('never needs an exercise or a term before it is taught', () => {
  const exercises = plannedItems.filter((item) => item.kind === 'exercise');
  for (const [index, { exercise }] of exercises.entries())
    expect(exercises.slice(0, index).map(({ id }) => id)).toEqual(
      expect.arrayContaining([...exercise.needs]),
    );
  expect(findEarlyTerms(listPathTexts(plannedItems, lessons), readGlossary(courseRoot))).toEqual(
    [],
  );
});

it('puts each goal in the week of the last lesson it needs', () => {
  // The plan skips the lesson on device allocation, and leaves out the final project.
  const planned = goals.filter(
    ({ name, exercises }) =>
      !exercises.includes('scheduler/device-allocation') && name !== 'concierge',
  );
  expect(weeks.flatMap((week) => week.goals).sort()).toEqual(
    planned.map(({ name }) => name).sort(),
  );
  expect(weeks[10]!.goals).toContain('library');
  const outages = goals.filter(({ kind }) => kind === 'outage').map(({ name }) => name);
  expect(weeks[11]!.goals).toEqual(expect.arrayContaining(outages));
});

it('assigns no goal before its own lesson', () => {
  const early = weeks.flatMap((week, index) => {
    const taught = weeks.slice(0, index + 1).flatMap(({ lessons }) => lessons);
    return goals.filter(
      ({ name, lesson }) => week.goals.includes(name) && !taught.includes(lesson),
    );
  });
  expect(early.map(({ name }) => name)).toEqual([]);
});

it('matches the weeks and hours in docs/plan.md', () => {
  const path = join(courseRoot, 'docs', 'plan.md');
  const rows = weeks.map((week) => {
    const { number, title, lessons, exercises } = week;
    const cells = [number, title, lessons.length, exercises.map((id) => `\`${id}\``).join(', ')];
    return `| ${cells.join(' | ')} | ${estimateHours(week)} |\n`;
  });
  const wanted = readFileSync(path, 'utf8').replace(
    /(?<=\| Exercises \| Hours \|\n[-|]+\n)(\|.*\n)*/,
    rows.join(''),
  );
  if (process.env.RECORD === '1') writeFileSync(path, wanted);
  expect(readFileSync(path, 'utf8')).toBe(wanted);
  expect(wanted).toContain(rows[0]);
});

it.each([
  [undefined, 'tests'],
  ['steps', 'steps'],
] as const)('writes the count option %s to the assignment as %s', (count, written) => {
  const text = formatAssignment(weeks[0]!, {
    period: 'week',
    dueDay: '2027-01-17',
    timeZone: 'UTC',
    count,
  });
  expect(JSON.parse(text).count).toBe(written);
});
