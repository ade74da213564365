import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { findWorkspace, openProgress } from '../../learner/index.ts';
import { hasPassed } from '../../learner/progress/exercise-progress.ts';
import { saveAsGraded } from '../../learner/testing/learner-texts.ts';
import { createTempDir } from '../../learner/testing/temporary-course.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'start/warm-up')!;

it('shows the fix for a file that only passed in sloppy mode, and keeps the earlier pass', async () => {
  const dir = createTempDir();
  const reference = readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8');
  const sloppy = `for (n of [1]);\n${reference}`;
  const grade = async (text: string) => {
    writeFileSync(join(dir, exercise.file), text);
    return (await runCourseInProcess(dir, ['grade', exercise.id])).out;
  };
  await runCourseInProcess(dir, ['init', '.']);
  await grade(reference);
  expect(await grade(sloppy)).toContain('--to passing');

  // An older version would have recorded this very code as passing.
  const workspace = findWorkspace({ from: dir });
  saveAsGraded(workspace, exercise);
  const out = await grade(sloppy);
  expect(out).toMatch(/for \(const n of \.\.\.\).*warm-up\.ts:1:/s);
  expect(out).not.toContain('--to passing');
  expect(hasPassed(openProgress(workspace).read(), exercise.id)).toBe(true);
});
