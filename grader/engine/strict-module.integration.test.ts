import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { createTempDir, write } from '../../learner/testing/temporary-course.ts';
import { courseRoot } from '../course-root.ts';
import { Grader } from './grader.ts';

const grader = Grader.open();
const exercise = readCatalog(courseRoot).find(({ id }) => id === 'start/warm-up')!;

afterAll(() => grader.close());

/** Grades a solution that is in an imported file, with `code` on line 2. */
function grade(code: string) {
  const root = createTempDir();
  write(join(root, exercise.file), "export * from './choose.ts';");
  write(join(root, 'start/choose.ts'), `export function chooseNode(nodes) {\n${code}\n}`);
  return grader.grade({ exercise, root, owner: 'the test' });
}

it.each([
  ['for (node of nodes);', '`for (const node of ...)`'],
  ['for ([i, node] of nodes.entries());', '`for (const [i, node] of ...)`'],
  ['for (i = 0; i < 1; i++);', '`let i`'],
  ['let a = best = null;', '`let best`'],
  ['if (nodes)best = null;', '`let best`'],
  ['[a, b] = nodes;', '`let a`'],
  ['} total = 0; {', '`let total`'],
  ['Object.freeze({ a: 1 }).a = 2;', 'Change a copy'],
  ['Object.freeze({}).a = 2;', 'Change a copy'],
  ['delete Object.freeze({ a: 1 }).a;', 'Change a copy'],
  ["nodes[0].name[0] = 'x';", 'Create a new value'],
  ['nodes[0].name.seen = true;', 'Create a new value'],
  ['new Map().size = 0;', 'the field or variable behind it'],
  ['new EventTarget();', 'keep their listeners in an array'],
  ["performance.mark('a');", 'do without `performance.mark`'],
])('reports `%s` with its line and a fix', async (code, fix) => {
  const { problem, tests } = await grade(code);
  expect(problem ?? tests[0]).toMatchObject({
    at: { file: 'start/choose.ts', line: 2 },
    message: expect.stringContaining(fix),
  });
});

it.each([
  'const a = missing;',
  'nodes[missing] = 1;',
  'nodes.missing = missing;',
  'missing === 1;',
])("doesn't suggest a declaration for the read in `%s`", async (code) => {
  const { tests } = await grade(code);
  expect(tests[0]!.message).toBe('Your code threw ReferenceError: missing is not defined.');
});
