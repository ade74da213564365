import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { createTempDir, write } from '../../learner/testing/temporary-course.ts';
import { courseRoot } from '../course-root.ts';
import { Grader } from './grader.ts';
import { recursionExamples } from './testing/endless-recursion.ts';

const grader = Grader.open();
const catalog = readCatalog(courseRoot);

afterAll(() => grader.close());

function grade(text: string, id = 'start/warm-up') {
  const exercise = catalog.find((each) => each.id === id)!;
  const root = createTempDir();
  write(join(root, exercise.file), text);
  return grader.grade({ exercise, root, owner: 'the test' });
}

it.each(recursionExamples)('points at the call that repeats $name', async ({ id, text, line }) => {
  const { problem, tests } = await grade(text, id);
  const failures = (problem ? [problem] : tests).filter(
    ({ message }) => !/export|skipped/.test(message),
  );
  expect(new Set(failures.map(({ at }) => at?.line))).toEqual(new Set([line]));
});

it('names the other calls of a mutual recursion', async () => {
  const { text } = recursionExamples.find(({ name }) => name === 'between two functions')!;
  expect((await grade(text)).tests[0]).toMatchObject({ at: { line: 6 }, calledFrom: [3] });
});

it.each([
  ['another error deep in a recursion', 'if (depth === 500) null.name;'],
  ['an overflow from too many arguments', 'Math.max(...Array(500_000));'],
])('points at the line that threw %s', async (_, mistake) => {
  const { tests } = await grade(`export function chooseNode(nodes, depth = 0) {
    ${mistake}
    return chooseNode(nodes, depth + 1);
  }`);
  expect(tests[0]!.at?.line).toBe(2);
});
