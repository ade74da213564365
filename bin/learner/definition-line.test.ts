import { expect, it } from 'vitest';
import { definitionLine, lineToEdit } from './definition-line.ts';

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
])('finds where %s is defined, not where it is called', (name, line) => {
  expect(definitionLine(text, name)).toBe(line);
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
  ['a TODO without a title by its number', null, 3, 'Rest', 7],
  ['the title in a file whose steps have older numbers', null, 1, 'Killing', 2],
  ['the function, when the TODO was removed', 'actions', 4, 'Sidecars', 5],
])('the editor opens at %s', (_, name, number, title, line) => {
  expect(lineToEdit(steps, name, { number, title })).toBe(line);
});
