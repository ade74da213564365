import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readGoals } from '../../cluster/index.ts';
import { findEarlyTerms } from '../../content/early-terms.ts';
import { readGlossary } from '../../content/glossary.ts';
import { readLessons } from '../../content/lessons.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { listPathTexts } from '../outline/core-path-texts.ts';
import { buildOutline } from '../outline/outline.ts';
import { listDueDays } from './due-days.ts';
import { estimateHours, readPlan } from './plan.ts';
import { formatAssignment } from './week-assignment.ts';

const lessons = readLessons(courseRoot);
const goals = readGoals(courseRoot);
const weeks = readPlan(courseRoot, buildOutline(lessons, readCatalog(courseRoot)), goals);
const way = weeks.flatMap(({ items }) => items);

it('the plan has twelve weeks, and names only what the course has, each once', () => {
  const idsOf = (wanted: string) => way.filter(({ kind }) => kind === wanted).map(({ id }) => id);
  expect(weeks).toHaveLength(12);
  expect(idsOf('lesson')).toEqual(weeks.flatMap((week) => week.lessons));
  expect(idsOf('exercise')).toEqual(weeks.flatMap((week) => week.exercises));
  expect(new Set(way).size).toBe(way.length);
});

it('no exercise and no term is needed before it was taught', () => {
  const exercises = way.filter((item) => item.kind === 'exercise');
  for (const [at, { exercise }] of exercises.entries())
    expect(exercises.slice(0, at).map(({ id }) => id)).toEqual(
      expect.arrayContaining([...exercise.needs]),
    );
  expect(findEarlyTerms(listPathTexts(way, lessons), readGlossary(courseRoot))).toEqual([]);
});

it('each goal has one week: that of the last lesson that it needs', () => {
  expect(weeks.flatMap((week) => week.goals).sort()).toEqual(goals.map(({ name }) => name).sort());
  expect(weeks[10]!.goals).toContain('library');
});

it('the manual has the weeks and the hours of the plan', () => {
  const path = join(courseRoot, 'docs', 'plan.md');
  const rows = weeks.map(({ number, title, lessons, exercises, items }) => {
    const cells = [number, title, lessons.length, exercises.map((id) => `\`${id}\``).join(', ')];
    return `| ${cells.join(' | ')} | ${estimateHours(items)} |\n`;
  });
  const wanted = readFileSync(path, 'utf8').replace(
    /(?<=\| Hours \|\n[-|]+\n)(\|.*\n)*/,
    rows.join(''),
  );
  if (process.env.RECORD === '1') writeFileSync(path, wanted);
  expect(readFileSync(path, 'utf8')).toBe(wanted);
  expect(wanted).toContain(rows[0]);
});

it.each([
  [undefined, 'tests'],
  ['steps', 'steps'],
] as const)('with the count %s, an assignment counts %s', (count, written) => {
  const text = formatAssignment(weeks[0]!, { dueDay: '2027-01-17', timeZone: 'UTC', count });
  expect(JSON.parse(text).count).toBe(written);
});

it('free weeks move the later weeks back, also where two days name the same week', () => {
  expect(listDueDays('2026-12-14', 3, ['2026-12-21', '2026-12-27', '2027-01-01'])).toEqual([
    '2026-12-20',
    '2027-01-10',
    '2027-01-17',
  ]);
});

it.each([
  ['2027-02-30', [], 'is not a date'],
  ['11.1.2027', [], 'is not a date'],
  ['2027-01-11', ['2027-01-10'], 'outside the term'],
  ['2027-01-11', ['2027-02-01'], 'outside the term'],
])('a wrong day is refused: %s %s', (start, holidays, told) => {
  expect(() => listDueDays(start, 3, holidays)).toThrow(told);
});
