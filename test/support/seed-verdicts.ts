import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withLazyGrader } from '../../bin/with-grader.ts';
import type { Exercise } from '../../exercises/index.ts';
import { courseVersion, readSolutionFiles } from '../../grader/index.ts';
import { hashInputs, saveVerdict } from '../../learner/grading/verdicts.ts';
import { findWorkspace } from '../../learner/index.ts';
import { createOncePerRun } from './once-per-run.ts';

/**
 * Saves real verdicts on a workspace's files for these exercises, as if they had just been graded.
 * Whatever shows their status then needn't grade them. A run grades the same files only once.
 */
export async function seedVerdicts(dir: string, exercises: readonly Exercise[]): Promise<void> {
  const workspace = findWorkspace({ from: dir, flag: dir, courseVersion });
  await withLazyGrader(async (getGrader) => {
    for (const exercise of exercises) {
      const inputHash = hashInputs(exercise, readSolutionFiles(dir, exercise.file));
      const shared = await createOncePerRun(`verdict-${inputHash}`, async (folder) => {
        const request = { exercise, root: dir, owner: dir, wallClockFactor: 200 };
        const record = await (await getGrader()).grade(request);
        writeFileSync(join(folder, 'record.json'), JSON.stringify({ ...record, inputHash }));
      });
      saveVerdict(workspace, JSON.parse(readFileSync(join(shared, 'record.json'), 'utf8')));
    }
  });
}
