import { partNames } from '#cluster';
import { type Exercise, readCatalog } from '../../exercises/index.ts';
import type { SourceLocation } from '../../grader/hosting.ts';
import { SubmissionProblem } from '../../grader/hosting.ts';
import { courseRoot } from '../../grader/index.ts';
import type { ComponentFailure } from '../kubernetes/live/exchange.ts';
import { buildCoreBundle, type CoreBundle } from '../supervisor/core-bundle.ts';
import { readCoreCode } from '../supervisor/core-code.ts';
import { CoreBroke, CoreLost, CoreProcess } from '../supervisor/core-process.ts';
import { LearnerFileCache } from '../supervisor/learner-file-cache.ts';
import { createDiagnosisClusterOptions } from './cluster-options.ts';
import { diagnosisChecks } from './diagnosis.ts';
import type { DiagnosisCheck } from './diagnosis-cluster.ts';
import { type Finding, runDiagnosis } from './run-diagnosis.ts';

/** Selects which of the learner's files to diagnose. */
export interface DiagnosisOptions {
  /** The workspace directory. */
  readonly root: string;
  /** The exercises that use the learner's file. All others use the reference solution. */
  readonly own: readonly string[];
  /** The name of the last check to run. By default, all checks run. */
  readonly last?: string | undefined;
}

/** The first failure that a diagnosis found. */
export interface DiagnosisReport extends Finding {
  /** The exercise to try first when searching for the part at fault. */
  readonly suspect?: string | undefined;
  /** The error that a learner's file threw, and its location. */
  readonly thrown?: { readonly error: string; readonly place: SourceLocation | null };
}

/** Errors that a learner's file can cause. */
const learnerErrorTypes = [SubmissionProblem, CoreBroke, CoreLost];

/**
 * Starts a fresh cluster with these parts and tests it through its APIs. Returns the first failure,
 * or undefined if all checks pass.
 */
export async function diagnoseParts({
  root,
  own: learnerIds,
  last,
}: DiagnosisOptions): Promise<DiagnosisReport | undefined> {
  const exercises = readCatalog(courseRoot).filter(({ id }) => partNames.includes(id as never));
  const clusterOptions = createDiagnosisClusterOptions(Date.now());
  let core: CoreProcess | undefined;
  try {
    const cast = await buildCoreBundle(await readCoreCode(), {
      exercises,
      learnerIds,
      files: new LearnerFileCache(root),
    });
    core = await CoreProcess.start(cast, clusterOptions);
    const failure = await runDiagnosis(core, clusterOptions, getChecksUpTo(last));
    if (!failure) return undefined;
    const { faults: failures, ...finding } = failure;
    return { ...finding, ...findThrowingPart(failures, cast, exercises) };
  } catch (error) {
    if (
      learnerIds.length === 0 ||
      !learnerErrorTypes.some((errorType) => error instanceof errorType)
    )
      throw error;
    const { message } = error as Error;
    const isMentioned = ({ id, file }: Exercise) => message.includes(id) || message.includes(file);
    return {
      check: 'The cluster starts.',
      request: 'start a new cluster',
      correct: 'it starts',
      came: message,
      suspect: exercises.find((each) => learnerIds.includes(each.id) && isMentioned(each))?.id,
    };
  } finally {
    core?.kill();
    await core?.exited;
  }
}

function getChecksUpTo(last: string | undefined): readonly DiagnosisCheck[] {
  return last === undefined
    ? diagnosisChecks
    : diagnosisChecks.slice(0, diagnosisChecks.findIndex(({ name }) => name === last) + 1);
}

/**
 * Finds an error thrown by a learner's file, which is the strongest evidence of which part is at
 * fault.
 */
function findThrowingPart(
  failures: readonly ComponentFailure[],
  cast: CoreBundle,
  exercises: readonly Exercise[],
) {
  for (const { error } of failures) {
    const place = cast.locate(error);
    const thrower = exercises.find(({ file }) => file === place?.file);
    if (thrower) return { suspect: thrower.id, thrown: { error: error.split('\n')[0]!, place } };
  }
  return {};
}
