import { expect, it, vi } from 'vitest';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot, getExerciseSteps, type TestResult } from '../../../grader/index.ts';
import { createFakeRecord, createFakeTest } from '../../../grader/verdict/testing/fake-record.ts';
import { buildOutline, noProgress } from '../../../learner/index.ts';
import { verdictSymbol } from '../../../presenter/index.ts';
import { createExerciseState, exerciseReducer } from '../exercise/exercise-state.ts';
import type { ExerciseHtml } from '../exercise/exercise-text.ts';
import { headlineMarkup } from './headline-markup.ts';
import { verdictMarkup } from './verdict-markup.ts';

vi.mock('morphdom', () => ({ default: () => {} }));

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'start/warm-up')!;
const steps = getExerciseSteps(exercise);
const course = { outline: buildOutline([], [exercise]), progress: noProgress };
const text = { rules: [], hints: [] } as unknown as ExerciseHtml;
const notStarted = createExerciseState({ record: null, steps: [] });
const options = { ...course, exercise, text, storageRisk: null, step: steps[1] };

const passes = {};
const fails = { status: 'failed' } as const;
const throws = { ...fails, at: { file: exercise.file, line: 9, column: 1 } };
const waits = { ...fails, received: 'NotImplemented: not implemented yet: step 2: ready' };
const hangs = { status: 'timed-out' } as const;

/** Renders the first verdict of a file, given one test result for each step. */
function show(results: readonly Partial<TestResult>[], fields = {}) {
  const tests = results.map((each, i) => createFakeTest(steps[i]!.title, `test ${i + 1}`, each));
  const status = results.includes(hangs) ? 'timed-out' : 'failed';
  const record = createFakeRecord({ exercise: exercise.id, status, tests, ...fields });
  const action = { type: 'graded', exercise: exercise.id, record, focusVerdict: true } as const;
  const state = exerciseReducer(notStarted, action, course);
  return {
    symbol: verdictSymbol(record, state.steps)[0],
    headline: headlineMarkup(state, options).text,
    pane: verdictMarkup(state, options).text,
  };
}

it.each([
  ['fails', [passes, fails, fails], 'test 2'],
  ['throws', [passes, throws, fails], 'test 2'],
  ['times out', [passes, hangs, fails], 'test 2'],
  ['times out after an unwritten one', [passes, waits, hangs], 'test 3'],
])('shows the failure if one step passes and a later one %s', (_, results, name) => {
  const { headline, pane } = show(results);
  expect(headline).toMatch(new RegExp(`class="fail".*1 of 3 steps done.*First failure: ${name}`));
  expect(pane).toContain(`<details class="failure" open><summary lang="en">${name}`);
  expect(pane).not.toContain('Go to the TODO');
});

it('leads with the root cause, and says why the earlier step fails', () => {
  const { headline, pane } = show([fails, { ...fails, isRootCause: true }, fails]);
  expect(headline).toContain('First failure: test 2');
  expect(pane).toMatch(/Step 1 uses this code.*open><summary lang="en">test 2/s);
});

it("presents a step that hasn't been started as a task, with its tests on request", () => {
  const { headline, pane } = show([passes, fails, fails], { unstartedStep: 2 });
  expect(headline).toMatch(/class="partial".*1 of 3 steps done/);
  expect(headline + pane).not.toMatch(/First failure|✗/);
  expect(pane).toMatch(/Go to the TODO.*<details class="failure"><summary lang="en">test 2/);
});

it("doesn't give a timeout the terminal's symbol for progress", () => {
  expect(show([passes, passes, hangs]).symbol).toBe('✗');
});

it('shows and announces why a file was not graded', () => {
  const state = { ...notStarted, error: 'The page crashed.' };
  expect(headlineMarkup(state, options).text).toMatch(/class="fail".*The page crashed/);
});

it.each(['passed', 'failed'] as const)('shows top-level output once if the file %s', (status) => {
  const record = createFakeRecord({ exercise: exercise.id, status, output: '<hello>' });
  const { text } = verdictMarkup({ ...notStarted, record }, options);
  expect(text.match(/&lt;hello/g)).toHaveLength(1);
});

it('shows a type error inside the failure, even if nothing ties it to the test', () => {
  const typeErrors = [{ at: throws.at, message: "TS2540: Cannot assign to 'pods'." }];
  const [failure] = show([fails, passes, passes], { typeErrors }).pane.split('</details>');
  expect(failure).toMatch(/Type error.*Line 9.*Cannot assign/s);
});
