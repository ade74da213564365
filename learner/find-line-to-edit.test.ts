import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../exercises/catalog.ts';
import { courseRoot, getExerciseSteps } from '../grader/index.ts';
import { findDefinitionLine, findLineToEdit } from './find-line-to-edit.ts';

const text = `import { put } from './put.ts';
export class Store {
  #put = 1;
  get revision(): number {
    put(2);
    return this.put('a', 'b');
  }
  put(key: string, value: string): Response {
  }
  range<T>(
    key: T,
  ) {
  }
}
export function matches(a: string, b: string): boolean {
const helper = (a) => a;
`;

it.each([
  ['revision', 4],
  ['put', 8],
  ['range', 10],
  ['matches', 15],
  ['helper', 16],
  ['deleteRange', null],
])('finds the definition of %s, not its call sites', (name, line) => {
  expect(findDefinitionLine(text, name)).toBe(line);
});

const steps = `function compare() {
  // TODO step 2, Killing (rules 5 to 7).
  // TODO step 1, Containers (rules 1 to 3).
}
function actions() {
  // TODO step 1, Containers (rule 4).
  // TODO step 3: what is left?
}`;

it.each([
  ['the first TODO of the step, not of the file', null, 1, 'Containers', 3],
  ['the TODO in the function that was called', 'actions', 1, 'Containers', 6],
  ['a TODO above the function that was called', 'actions', 2, 'Killing', 2],
  ['an untitled TODO with the matching number', null, 3, 'Rest', 7],
  ['the matching title if the file has older step numbers', null, 1, 'Killing', 2],
  ['the function, when the TODO was removed', 'actions', 4, 'Sidecars', 5],
])('opens the editor at %s', (_, name, number, title, line) => {
  expect(findLineToEdit('a/b', steps, name, { number, title })).toBe(line);
});

it('falls back to the earliest step that still has a TODO', () => {
  expect(findLineToEdit('a/b', steps, null, null)).toBe(3);
  const withoutSecond = steps.replace(/\/\/ TODO step 2.*/, '');
  expect(findLineToEdit('a/b', withoutSecond, null, { number: 2, title: 'Killing' })).toBe(7);
});

it('opens a stub without TODOs at its first unimplemented function', () => {
  expect(
    findLineToEdit('a/b', "function sync() {\n  throw new NotImplemented('sync');\n}", null, null),
  ).toBe(2);
  expect(findLineToEdit('a/b', 'function sync() {}', null, null)).toBeNull();
});

it('finds the TODO of every step in every stub that has TODOs', () => {
  const misses = readCatalog(courseRoot).flatMap((exercise) => {
    const stub = readFileSync(join(exercise.dir, 'stub.ts'), 'utf8');
    const lineOf = (line: number | null) => stub.split('\n')[(line ?? 0) - 1] ?? '';
    return (stub.includes('TODO') ? getExerciseSteps(exercise) : [])
      .filter(
        (step) =>
          !lineOf(findLineToEdit('a/b', stub, null, step)).includes(`TODO step ${step.number}`),
      )
      .map((step) => `${exercise.id}: ${step.title}`);
  });
  expect(misses).toEqual([]);
});
