// A saved verdict is the student's own file, so nothing that a teacher relies on may trust it.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';
import { shareGrader } from '../testing/share-grader.ts';

shareGrader();

const id = 'start/warm-up';

it('grades a file again, even if its saved verdict says that it passed', async () => {
  const folder = createTempDir('course-verdict-');
  const run = (...args: string[]) => runCourseInProcess(folder, args);
  await run('init');
  appendFileSync(join(folder, 'my-cluster', `${id}.ts`), 'export const isStarted = true;\n');
  await run('grade', id);
  const path = join(folder, 'my-cluster', '.course', 'verdicts', `${id}.json`);
  const saved = JSON.parse(readFileSync(path, 'utf8'));
  const forged = { ...saved, status: 'passed', points: 100, tests: [] };
  writeFileSync(path, JSON.stringify(forged));
  const { code, out } = await run('grade', id, '--json');
  expect(code).toBe(1);
  expect(out).toMatch(/"points": ?0\b/);
  expect(out).not.toMatch(/"points": ?100\b/);
});
