import { expect, it } from 'vitest';
import type { EvaluatedStep } from '../../../../grader/index.ts';
import { plainText } from '../../../../text/line.ts';
import { withMessages } from '../../../../text/messages.ts';
import { createFixturePorts } from '../../fixture/ports.ts';
import { fixtureSettings } from '../../fixture/session.ts';
import { createScreenContext } from '../../session/create-screen-context.ts';
import { topLineAt } from '../../text/page.ts';
import { scrollToCurrentStep } from './brief-reading.ts';
import { briefPage } from './exercise-pages.ts';
import { createExerciseState, type ExerciseState } from './exercise-state.ts';

const context = createScreenContext(createFixturePorts(), fixtureSettings);
const rules = Array.from({ length: 30 }, (_, i) => `${i + 1}. A rule.`).join('\n');
const brief = `# Store\n\n**Put** (step 1: \`put\`)\n\n${rules}\n\n**Get** (step 2: \`get\`)\n\n${rules}`;

const step = (number: number, title: string, state: EvaluatedStep['state']): EvaluatedStep => ({
  number,
  title,
  state,
  groups: [title],
});
const opened: ExerciseState = {
  ...createExerciseState('etcd/mvcc-store', null),
  text: { brief, hints: [] },
  steps: [step(1, 'Put', 'works'), step(2, 'Get', 'now')],
};

/** Returns the first visible line of the brief. */
function topLine(state: ExerciseState): string {
  const page = briefPage(state, context);
  return plainText(page.lines[topLineAt(state.reading.position, page)]!);
}

it('scrolls the brief to the next step once a step passes', () => {
  expect(topLine(scrollToCurrentStep(opened, context))).toMatch(/^Get \(step 2/);
});

it.each([
  ['**读取**（第 2 步：`get`）', '读取（第 2 步'],
  ['**Get** (step 2: `get`)', 'Get (step 2'],
])('finds the heading %s in a translated brief', (heading, expected) => {
  const text = { brief: brief.replace(/\*\*Get.*/, heading), hints: [] };
  withMessages({ language: 'zh-CN', messages: { 'step::Get': '读取' } }, () => {
    expect(topLine(scrollToCurrentStep({ ...opened, text }, context))).toContain(expected);
  });
});

it('keeps the scroll position while the current step stays the same', () => {
  const reading = { ...opened, shownStep: 2 };
  expect(scrollToCurrentStep(reading, context)).toBe(reading);
});
