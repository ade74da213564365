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
function show(source: string, results: readonly Partial<TestResult>[]) {
  const tests = results.map((each, i) => createFakeTest(steps[i]!.title, `test ${i + 1}`, each));
  const status = results.includes(hangs) ? 'timed-out' : 'failed';
  const record = createFakeRecord({ exercise: exercise.id, status, tests });
  const action = { type: 'graded', exercise: exercise.id, record, focusVerdict: true } as const;
  const state = exerciseReducer(notStarted, action, { ...course, source });
  return {
    symbol: verdictSymbol(record, state.steps)[0],
    headline: headlineMarkup(state, options).text,
    pane: verdictMarkup(state, options).text,
  };
}

it.each([
  ['fails without its TODO', '', [passes, fails, fails], 'test 2'],
  [
    'shares its number with a TODO from an older stub',
    `// TODO step 2, ${steps[2]!.title}.`,
    [passes, fails, fails],
    'test 2',
  ],
  ['throws', '// TODO step 2', [passes, throws, fails], 'test 2'],
  ['times out', '// TODO step 2', [passes, hangs, fails], 'test 2'],
  ['times out after an unwritten one', '// TODO step 2', [passes, waits, hangs], 'test 3'],
])('shows the failure if one step passes and a later one %s', (_, source, results, name) => {
  const { headline, pane } = show(source, results);
  expect(headline).toMatch(new RegExp(`class="fail".*1 of 3 steps done.*First failure: ${name}`));
  expect(pane).toContain(`<details class="failure" open><summary lang="en">${name}`);
  expect(pane).not.toContain('Go to the TODO');
});

it('leads to the TODO of a step that seems untouched, and still names its failure', () => {
  const { headline, pane } = show('// TODO step 2', [passes, fails, fails]);
  expect(headline).toMatch(/class="partial".*1 of 3 steps done.*First failure: test 2/);
  expect(pane).toMatch(/Go to the TODO.*<details class="failure"><summary lang="en">test 2/);
});

it("doesn't give a timeout the terminal's symbol for progress", () => {
  expect(show('', [passes, passes, hangs]).symbol).toBe('✗');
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
