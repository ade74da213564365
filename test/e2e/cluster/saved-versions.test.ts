import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { courseContents, createWorkspace, requireVersion } from '../../../learner/index.ts';
import { LiveWorkspace } from '../../support/live-workspace.ts';

it('saves a version that only the running cluster saw pass', async () => {
  const exercise = readCatalog(courseRoot).find(({ id }) => id === 'scheduler/taints-tolerations')!;
  const live = new LiveWorkspace();
  onTestFinished(() => live.remove());
  const { workspace } = createWorkspace(live.root, courseContents([exercise]));
  await live.up();
  const reference = join(exercise.answerKey, 'reference.ts');
  copyFileSync(reference, join(live.root, exercise.file));
  await expect
    .poll(() => String(requireVersion(workspace, exercise, 'passing').sources.get(exercise.file)))
    .toBe(readFileSync(reference, 'utf8'));
});
