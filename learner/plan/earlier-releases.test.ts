import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { getCourseLessons } from '../../test/support/course-lessons.ts';
import { buildOutline } from '../outline/build-outline.ts';
import { readComponentPlan } from './component-plan.ts';
import { listEarlierAssignments } from './earlier-releases.ts';
import { planMilestones } from './milestone-plan.ts';
import type { WeekRules } from './week-assignment.ts';

const outline = buildOutline(getCourseLessons(), readCatalog(courseRoot));
const weeks = readComponentPlan(courseRoot, outline, []);
const rules: WeekRules = {
  period: 'week',
  dueDay: '2027-01-17',
  timeZone: 'UTC',
  percentPerDay: 10,
};
const archive = readFileSync(join(courseRoot, 'test/e2e/released/stored-plans.json.gz'));
const plans: { release: string; files: Record<string, string> }[] = JSON.parse(
  gunzipSync(archive).toString(),
);

const parseContent = (text: string): object => ({ ...JSON.parse(text), goals: null, due: null });

it.each(['fab300bd', 'f53757c9', '0d69a0a9'])('recognizes every week that %s planned', (name) => {
  const { files } = plans.find(({ release }) => release === name)!;
  for (const week of weeks) {
    const stored = files[`week-${String(week.number).padStart(2, '0')}.json`]!;
    expect(listEarlierAssignments(week, rules).map(parseContent)).toContainEqual(
      parseContent(stored),
    );
  }
});

it("doesn't take an old default for the scoring that the teacher asks for now", () => {
  const texts = listEarlierAssignments(weeks[0]!, { ...rules, count: 'exercises' });
  expect(new Set(texts.map((text) => JSON.parse(text).count))).toEqual(new Set(['exercises']));
});

it('knows no earlier form of a plan by milestone', () => {
  const [week] = planMilestones(outline, { period: 'week', chosen: [] });
  expect(listEarlierAssignments(week!, rules)).toEqual([]);
});
