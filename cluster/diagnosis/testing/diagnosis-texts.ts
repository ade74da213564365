import { compileFunction } from 'node:vm';
import * as kit from 'course/kit';
import type { Exercise } from '../../../exercises/catalog.ts';
import { transformLearnerFile } from '../../../grader/engine/submission/learner-code.ts';
import { LiveCluster } from '../../kubernetes/live/live-cluster.ts';
import type { ClusterParts } from '../../kubernetes/parts.ts';
import { createDiagnosisClusterOptions } from '../cluster-options.ts';
import type { DiagnosisCheck } from '../diagnosis-cluster.ts';
import { type DiagnosisFinding, runDiagnosis } from '../run-diagnosis.ts';

/** Takes the tour through a cluster in this process, in which these texts play the parts of their exercises. */
export async function diagnosisTexts(
  references: ClusterParts,
  texts: readonly (readonly [exercise: Exercise, text: string])[],
  checks?: readonly DiagnosisCheck[],
): Promise<DiagnosisFinding | undefined> {
  const own = texts.map(async ([exercise, text]) => [exercise.id, await load(exercise, text)]);
  const parts = { ...references, ...Object.fromEntries(await Promise.all(own)) };
  const beginning = createDiagnosisClusterOptions(Date.now());
  return runDiagnosis(new LiveCluster(parts, beginning), beginning, checks);
}

async function load({ file }: Exercise, text: string): Promise<object> {
  const { code } = await transformLearnerFile(file, text);
  const module = { exports: {} };
  compileFunction(code, ['module', 'require'], { filename: file })(module, () => kit);
  return module.exports;
}
