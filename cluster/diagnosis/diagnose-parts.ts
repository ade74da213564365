import { partNames } from '#cluster';
import { type Exercise, readCatalog } from '../../exercises/index.ts';
import type { SourceLocation } from '../../grader/hosting.ts';
import { SubmissionProblem } from '../../grader/hosting.ts';
import { courseRoot } from '../../grader/index.ts';
import type { ComponentFailure } from '../kubernetes/live/exchange.ts';
import { type CoreCast, castCore } from '../supervisor/core-cast.ts';
import { readCoreCode } from '../supervisor/core-code.ts';
import { CoreBroke, CoreLost, CoreProcess } from '../supervisor/core-process.ts';
import { TakenFiles } from '../supervisor/taken-files.ts';
import { beginDiagnosis } from './begin-diagnosis.ts';
import { tour } from './diagnosis.ts';
import type { DiagnosisCheck } from './diagnosis-cluster.ts';
import { type Finding, runDiagnosis } from './run-diagnosis.ts';

/** Whose files a cluster is made of, for a tour. */
export interface DiagnosisRequest {
  /** The workspace. */
  readonly root: string;
  /** The exercises whose files are the learner's; references play all other parts. */
  readonly own: readonly string[];
  /** The check with which the tour ends; absent: it goes through all of them. */
  readonly last?: string | undefined;
}

/** What a tour has found. */
export interface DiagnosisReport extends Finding {
  /** The exercise that is tried first when somebody looks for the part to blame. */
  readonly suspect?: string | undefined;
  /** What one of the learner's files threw, and where. */
  readonly thrown?: { readonly error: string; readonly place: SourceLocation | null };
}

/** Errors that a learner's file can be the reason for. */
const problems = [SubmissionProblem, CoreBroke, CoreLost];

/** Makes a new cluster of these parts and looks at it as clients do; undefined when it does all that a correct one does. */
export async function diagnoseParts({
  root,
  own,
  last,
}: DiagnosisRequest): Promise<DiagnosisReport | undefined> {
  const exercises = readCatalog(courseRoot).filter(({ id }) => partNames.includes(id as never));
  const beginning = beginDiagnosis(Date.now());
  let core: CoreProcess | undefined;
  try {
    const cast = await castCore(await readCoreCode(), {
      exercises,
      own,
      files: new TakenFiles(root),
    });
    core = await CoreProcess.start(cast, beginning);
    const found = await runDiagnosis(core, beginning, endAt(last));
    if (!found) return undefined;
    const { faults, ...finding } = found;
    return { ...finding, ...blameFault(faults, cast, exercises) };
  } catch (error) {
    if (own.length === 0 || !problems.some((kind) => error instanceof kind)) throw error;
    const { message } = error as Error;
    const isNamed = ({ id, file }: Exercise) => message.includes(id) || message.includes(file);
    return {
      check: 'The cluster starts.',
      request: 'start a new cluster',
      correct: 'it starts',
      came: message,
      suspect: exercises.find((each) => own.includes(each.id) && isNamed(each))?.id,
    };
  } finally {
    core?.kill();
    await core?.gone;
  }
}

function endAt(last: string | undefined): readonly DiagnosisCheck[] {
  return last === undefined ? tour : tour.slice(0, tour.findIndex(({ name }) => name === last) + 1);
}

/** What a learner's file threw says most. */
function blameFault(
  faults: readonly ComponentFailure[],
  cast: CoreCast,
  exercises: readonly Exercise[],
) {
  for (const { error } of faults) {
    const place = cast.place(error);
    const thrower = exercises.find(({ file }) => file === place?.file);
    if (thrower) return { suspect: thrower.id, thrown: { error: error.split('\n')[0]!, place } };
  }
  return {};
}
