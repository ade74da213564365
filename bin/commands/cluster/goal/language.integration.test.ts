import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readGoals } from '../../../../cluster/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { widthOf } from '../../../../text/index.ts';
import { activateLanguage } from '../../../choose-language.ts';
import { runCourseInProcess } from '../../../testing/run-course-in-process.ts';
import { planDrill } from '../drill/plan-drill.ts';
import { formatDrillIntro, formatDrillResult } from '../drill/wording.ts';
import { formatGoalTask } from './wording.ts';

const goals = readGoals(courseRoot, 'zh-CN');
const notice = '由模型译自英文';
const englishWord = /\s(?:the|of|and|your?|with|after|reached)\s/i;
let dir: string;

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'course-goals-'));
  activateLanguage('zh-CN');
});

afterEach(() => {
  activateLanguage('en');
  rmSync(dir, { recursive: true });
});

it('every Chinese goal has three hints and says that a model translated it', () => {
  for (const goal of goals) {
    expect(goal.hints, goal.name).toHaveLength(3);
    expect(formatGoalTask(goal, true, 'cd .')).toContain(notice);
  }
});

it('shows an untranslated goal in English, without the notice', () => {
  for (const file of ['cluster/goals/bakery/goal.json', 'cluster/goals/bakery/goal.md'])
    cpSync(join(courseRoot, file), join(dir, file));
  const task = formatGoalTask(readGoals(dir, 'zh-CN')[0]!, true, 'cd .');
  expect(task).toContain("The bakery's Pods never start");
  expect(task).not.toContain(notice);
});

it('lists the goals in Chinese within 80 columns', async () => {
  activateLanguage('en');
  const { out } = await runCourseInProcess(dir, ['cluster', 'goal'], { COURSE_LANGUAGE: 'zh-CN' });
  expect(out).toContain(goals[0]!.title);
  expect(out).not.toMatch(englishWord);
  expect(Math.max(...out.split('\n').map(widthOf))).toBeLessThanOrEqual(80);
});

it("translates a drill's introduction and results", () => {
  const drill = planDrill(goals, { goals: 99, seed: 1 }, ['helm']);
  const round = { goal: drill.goals[0]!, outcome: 'skipped', elapsedMs: 65_000, hints: 2 } as const;
  const text = formatDrillIntro(drill, 'cd .') + formatDrillResult(drill, [round]);
  expect(text).toContain('已跳过，用时 1 分 5 秒，看了 2 条提示');
  expect(text).not.toMatch(englishWord);
});
