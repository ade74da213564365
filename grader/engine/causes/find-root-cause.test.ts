import { expect, it } from 'vitest';
import { getExerciseSteps } from '../../verdict/rules/steps.ts';
import { listFailures } from '../../verdict/rules/test-state.ts';
import { createFakeTest } from '../../verdict/testing/fake-record.ts';
import { markRootCause } from './find-root-cause.ts';

const steps = getExerciseSteps({ points: { Fit: 40, Sum: 30, Overhead: 30 } });
const stubRequest = `export function request(pod) {
  // TODO step 2
  // TODO step 3
  return pod['first'];
}`;
const write = (request: string, body = 'request(pod)') => `export function fits(pod) {
  return rows(pod);
}
export class Filter {
  run(pod) { return fits(pod); }
}
${request}
function rows(pod) { return ${body}; }`;
const edited = 'export function request(pod) { return 0; }';

/** Returns the leading group, given the failing call of each step. An empty call passes. */
function lead(source: string, calls: readonly string[]) {
  const tests = calls.map((call, i) => ({
    ...createFakeTest(steps[i]!.title, 'works', call ? { status: 'failed', did: [call] } : {}),
    stack: null,
    random: false,
  }));
  return listFailures(markRootCause(tests, { steps, stub: write(stubRequest), source }))[0]?.group;
}

it.each([
  [edited, 'fits(pod)'],
  [edited, 'filter.run(pod)'],
  ['export const request = pod => 0\r', 'fits(pod)'],
])('leads with `%s` rather than its caller %s', (request, call) => {
  expect(lead(write(request), [call, 'request(pod)', 'request(pod)'])).toBe('Sum');
});

it.each([
  ['is still the stub', write(stubRequest)],
  ['was only reformatted', write('export function request(pod)\n{\n\treturn pod["first"]\n}')],
  ["isn't used by the caller", write(edited, '[] /* request */')],
])("doesn't blame a function that %s", (_, source) => {
  expect(lead(source, ['fits(pod)', 'request(pod)', 'request(pod)'])).toBe('Fit');
});

it("doesn't blame a function that only lacks a later step", () => {
  expect(lead(write(edited), ['fits(pod)', '', 'request(pod)'])).toBe('Fit');
});
