import { compileFunction } from 'node:vm';
import * as kit from 'course/kit';
import type { Exercise } from '../../../exercises/catalog.ts';
import { transformLearnerFile } from '../../../grader/engine/submission/learner-code.ts';
import { expressions } from '../../kubernetes/apiserver/cel/compile.ts';
import { LiveCluster } from '../../kubernetes/live/live-cluster.ts';
import type { ClusterParts } from '../../kubernetes/parts.ts';
import { createDiagnosisClusterOptions } from '../cluster-options.ts';
import type { DiagnosisCheck } from '../diagnosis-cluster.ts';
import { type DiagnosisFinding, runDiagnosis } from '../run-diagnosis.ts';

/**
 * Runs the diagnosis on an in-process cluster, with the given source code in place of these
 * exercises' reference solutions.
 */
export async function diagnoseSources(
  references: ClusterParts,
  sources: readonly (readonly [exercise: Exercise, text: string])[],
  checks?: readonly DiagnosisCheck[],
): Promise<DiagnosisFinding | undefined> {
  const overrides = sources.map(async ([exercise, source]) => [
    exercise.id,
    await loadModule(exercise, source),
  ]);
  const parts = { ...references, ...Object.fromEntries(await Promise.all(overrides)) };
  const clusterOptions = createDiagnosisClusterOptions(Date.now());
  return runDiagnosis(
    new LiveCluster(parts, clusterOptions, { loadCel: () => expressions }),
    clusterOptions,
    checks,
  );
}

/** Loads the source of an exercise's file in this process. */
export async function loadModule({ file }: Exercise, source: string): Promise<object> {
  const { code } = await transformLearnerFile(file, source);
  const module = { exports: {} };
  compileFunction(code, ['module', 'require'], { filename: file })(module, () => kit);
  return module.exports;
}
