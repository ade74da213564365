import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles, secretFiles } from '../../../exercises/index.ts';
import type { WatchMode } from '../../boundary/protocol.ts';
import { listFailures } from '../../verdict/rules/test-state.ts';
import { Glossary } from '../../verdict/short-form/glossary.ts';
import { readExerciseTexts } from '../exercise-texts.ts';
import { readProvidedLines } from '../submission/provided-lines.ts';
import { Submission } from '../submission/submission.ts';
import { SubmissionProblem } from '../submission/submission-problem.ts';
import type { GradeCommand } from '../thread/protocol.ts';
import type { RawRun, RawTest } from '../thread/raw-run.ts';
import { addCauseToFailure } from './describe-cause.ts';
import { findCause } from './find-cause.ts';
import { findVariables } from './find-variables.ts';

/** Reruns a test with the graded file, or with another file in its own sandbox. */
export type RerunTest = (
  command: Pick<GradeCommand, 'only' | 'watching'>,
  other?: Submission,
) => Promise<RawRun | undefined>;

const nondeterminismPattern =
  /\bMath\.random\b|\bDate\.now\b|\bnew Date\b(?!\([^)])|\bcrypto\b|\bperformance\.now\b/;

/**
 * Returns the run with the cause of its first failure added to that test's message, if one can be
 * found. No test's status changes.
 */
export async function explainFailure(
  run: RawRun,
  exercise: Exercise,
  submission: Submission,
  rerunTest: RerunTest,
): Promise<RawRun> {
  const [failed] = listFailures(run.tests);
  // Don't rerun code that lost a sandbox, since it would lose the next one too.
  if (failed?.status !== 'failed' || run.problem || run.sandboxesLost > 0) return run;
  const only = { id: failed.id, replay: failed.replay ?? null };
  const rerun = async (watching: WatchMode, other?: Submission): Promise<RawTest | undefined> =>
    (await rerunTest({ only, watching }, other))?.tests.find(({ id }) => id === failed.id);
  const providedLines = readProvidedLines(exercise);
  const cause = await findCause({
    failed,
    variables: submission
      .listSources()
      .flatMap(([file, text]) => findVariables(file, text, providedLines)),
    isNondeterministic: submission.listCode().some((code) => nondeterminismPattern.test(code)),
    runFile: rerun,
    runReference: () => runReference(exercise, (reference) => rerun('calls', reference)),
  });
  if (!cause) return run;
  const explained = addCauseToFailure(failed, cause, new Glossary(readExerciseTexts(exercise), ''));
  return { ...run, tests: run.tests.with(run.tests.indexOf(failed), explained) };
}

async function runReference(
  { dir, answerKey }: Exercise,
  run: (reference: Submission) => Promise<RawTest | undefined>,
): Promise<RawTest | undefined> {
  if (!readFileSync(join(dir, publicFiles.brief), 'utf8').includes('throw')) return undefined;
  try {
    return await run(new Submission(answerKey, secretFiles.reference));
  } catch (error) {
    // A school may withhold the reference solution.
    if (error instanceof SubmissionProblem) return undefined;
    throw error;
  }
}
