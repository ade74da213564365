import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../../learner/testing/temporary-course.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

const read = (name: string) =>
  readFileSync(join(courseRoot, 'exercises/start/warm-up', name), 'utf8');

let root: string;
const grade = () =>
  runCourseInProcess(
    root,
    'class grade in --assignment a.json --out out --sandbox auto'.split(' '),
  );

beforeEach(() => {
  root = createTempDir();
  writeFiles(root, {
    'a.json': JSON.stringify({ exercises: ['start/warm-up'], answerKeys: 'keys' }),
    'in/ada/start/warm-up.ts': read('stub.ts'),
    'keys/README.md': '',
  });
});

it('reports the points that a custom suite gives an unchanged stub', async () => {
  const [group, points] = Object.entries(JSON.parse(read('exercise.json')).points)[0]!;
  writeFiles(root, {
    'keys/start/warm-up/suite.test.ts': `import { describe, expect, it } from 'vitest';
describe(${JSON.stringify(group)}, () => { it('passes', () => { expect(1).toBe(1); }); });`,
  });
  const { code, out } = await grade();
  expect(code).toBe(0);
  expect(out).not.toMatch(/earn\s+no\s+points/);
  expect(out).toContain(`start/warm-up: ${points} of 100 points, for 1 student`);
});

it("doesn't use the built-in suite when it can't look for a custom one", async () => {
  symlinkSync('start', join(root, 'keys/start'));
  expect(await grade()).toMatchObject({ code: 2, err: expect.stringContaining('keys/start') });
});
