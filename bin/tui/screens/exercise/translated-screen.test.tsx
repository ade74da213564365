import { afterEach, beforeEach, expect, it } from 'vitest';
import { widthOf } from '../../../../text/index.ts';
import { activateLanguage } from '../../../choose-language.ts';
import { inExercise } from '../../fixture/ports.ts';
import {
  brokenRecord,
  failedRecord,
  firstStepRecord,
  halfRecord,
  passedRecord,
} from '../../fixture/records.ts';
import type { ResultRecord, TestResult } from '../../ports.ts';
import { renderApp, small, type TestApp } from '../../testing/render-app.tsx';

/** Words that the screen uses in English, and the fixture's texts don't. */
const englishPattern =
  /\b(Press|Brief|Verdict|[Ss]teps? \d|(?<!at )rules? \d|\d of +\d|points|minutes|attempt|expected|received|stub|solution|hint|edit)\b|::|\{\w+\}/;

let app: TestApp;
beforeEach(() => {
  activateLanguage('zh-CN');
  app = renderApp(inExercise(), small);
  app.press('tab');
});
afterEach(() => void activateLanguage('en'));

it.each<[string, ResultRecord[], string[]]>([
  ['an untouched exercise', [], []],
  ['the first step', [firstStepRecord], []],
  ['a half-written file', [halfRecord], []],
  ['a failure', [failedRecord], []],
  ['a syntax error', [brokenRecord], []],
  ['a pass', [failedRecord, passedRecord], []],
  ['a hint', [failedRecord], ['h']],
  ['a replay', [failedRecord], ['t']],
  ['the reset prompt', [failedRecord], ['R']],
  ['the review of a reset', [failedRecord], ['R', 'y']],
])('translates %s', async (_, records, keys) => {
  for (const record of records) app.ports.saveAndGrade(record);
  app.press(...keys);
  await app.lastFrame();
  expect(await app.lastFrame()).not.toMatch(englishPattern);
});

it.each<[string, Partial<TestResult>]>([
  ['数组元素 [2] 的 size', { differences: [{ at: '[2].size', expected: '1', received: '2' }] }],
  ['你的代码抛出了 TypeError: x', { message: 'Your code threw TypeError: x.' }],
  [
    'get() -> 抛出了上述错误',
    { message: 'Your code threw TypeError: x.', did: ['get() -> threw TypeError: x'] },
  ],
])("translates the grader's own words in a failure: %s", async (text, failure) => {
  const tests = failedRecord.tests.map((test) => ({ ...test, ...failure }));
  app.ports.saveAndGrade({ ...failedRecord, tests });
  expect(await app.lastFrame()).toContain(text);
});

it('aligns the values next to labels of different widths', async () => {
  app.ports.saveAndGrade(failedRecord);
  const labels = (await app.lastFrame()).match(/(?<= {4})(预期|实际|调用|规则 \d+) +/g)!;
  expect(new Set(labels.map(widthOf))).toEqual(new Set([10]));
});
