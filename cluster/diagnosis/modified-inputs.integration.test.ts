import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { type PartName, partNames } from '#cluster';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { readReferenceSource } from '../../grader/engine/testing/exercises.ts';
import { nightly, nightlyUnless } from '../../test/support/nightly.ts';
import { loadReferences } from '../client/load-references.ts';
import { buildCoreBundle } from '../supervisor/core-bundle.ts';
import { readCoreCode } from '../supervisor/core-code.ts';
import { CoreProcess } from '../supervisor/core-process.ts';
import { LearnerFileCache } from '../supervisor/learner-file-cache.ts';
import { createDiagnosisClusterOptions } from './cluster-options.ts';
import { stages } from './diagnosis.ts';
import type { DiagnosisCheck } from './diagnosis-cluster.ts';
import { runDiagnosis } from './run-diagnosis.ts';

const exercises = readCatalog(courseRoot).filter(({ id }) => partNames.includes(id as PartName));
const references = await loadReferences();
const root = mkdtempSync(join(tmpdir(), 'course-scribble-'));
afterAll(() => rmSync(root, { recursive: true }));

cpSync(join(courseRoot, 'cluster/diagnosis/testing/scribble.ts'), join(root, 'scribble.ts'));
for (const exercise of exercises) {
  const path = join(root, exercise.file);
  const solution = `${basename(path, '.ts')}-solution.ts`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(join(dirname(path), solution), readReferenceSource(exercise));
  writeFileSync(
    path,
    `import { scribbleOn } from '../scribble.ts';
    import * as solution from './${solution}';
    export const { ${Object.keys(references[exercise.id as PartName])} } = scribbleOn(solution);`,
  );
}

function findStage(id: string): readonly DiagnosisCheck[] {
  return stages.find((checks) => checks.some(({ suspect }) => suspect === id))!;
}

/** Runs the checks on a sandboxed core, which loads the files as every cluster does. */
async function diagnose(learnerIds: readonly string[], checks: readonly DiagnosisCheck[]) {
  const files = new LearnerFileCache(root);
  const bundle = await buildCoreBundle(await readCoreCode(), { exercises, learnerIds, files });
  const options = createDiagnosisClusterOptions(Date.UTC(2026, 0, 1));
  const timeoutFactor = 100;
  const core = await CoreProcess.start(bundle, options, { timeoutFactor });
  try {
    return await runDiagnosis(
      { exchange: (input) => core.exchange(input, timeoutFactor) },
      options,
      checks,
    );
  } finally {
    core.kill();
  }
}

describe('a cluster works with a solution that destroys its inputs and outputs', () => {
  for (const { id } of exercises)
    it(id, nightlyUnless(id === 'kubelet/pod-phase-and-conditions'), async () => {
      expect(await diagnose([id], findStage(id))).toBeUndefined();
    });

  it('for every exercise at once', nightly, async () => {
    const ids = exercises.map(({ id }) => id);
    expect(await diagnose(ids, findStage('controllers/job'))).toBeUndefined();
  });
});
