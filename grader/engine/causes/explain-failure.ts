import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles, secretFiles } from '../../../exercises/index.ts';
import type { WatchMode } from '../../boundary/protocol.ts';
import { isFailure } from '../../verdict/rules/judge-tests.ts';
import { Glossary } from '../../verdict/short-form/glossary.ts';
import { readExerciseTexts } from '../exercise-texts.ts';
import { readGivenLines } from '../submission/given-lines.ts';
import { Submission } from '../submission/submission.ts';
import { SubmissionProblem } from '../submission/submission-problem.ts';
import type { GradeCommand } from '../thread/protocol.ts';
import type { RawRun, RawTest } from '../thread/raw-run.ts';
import { findCause } from './find-cause.ts';
import { findVariables } from './find-variables.ts';
import { tellCause } from './tell-cause.ts';

/** Runs a test again: with the graded file, or with another one, which gets a box of its own. */
export type RunAgain = (
  order: Pick<GradeCommand, 'only' | 'watching'>,
  other?: Submission,
) => Promise<RawRun | undefined>;

const chance =
  /\bMath\.random\b|\bDate\.now\b|\bnew Date\b(?!\([^)])|\bcrypto\b|\bperformance\.now\b/;

/** The same run, in which the first failure names its cause if that can be found. No test's status changes. */
export async function explainFailure(
  run: RawRun,
  exercise: Exercise,
  submission: Submission,
  runAgain: RunAgain,
): Promise<RawRun> {
  const failed = run.tests.find(isFailure);
  // What ends a box would end the next one, too.
  if (failed?.status !== 'failed' || run.problem || run.sandboxesLost > 0) return run;
  const only = { id: failed.id, replay: failed.replay ?? null };
  const again = async (watching: WatchMode, other?: Submission): Promise<RawTest | undefined> =>
    (await runAgain({ only, watching }, other))?.tests.find(({ id }) => id === failed.id);
  const given = readGivenLines(exercise);
  const cause = await findCause({
    failed,
    variables: submission.listSources().flatMap(([file, text]) => findVariables(file, text, given)),
    usesChance: submission.listCode().some((code) => chance.test(code)),
    runFile: again,
    runReference: () => runReference(exercise, (reference) => again('calls', reference)),
  });
  if (!cause) return run;
  const told = tellCause(failed, cause, new Glossary(readExerciseTexts(exercise), ''));
  return { ...run, tests: run.tests.with(run.tests.indexOf(failed), told) };
}

async function runReference(
  { dir, answerKey }: Exercise,
  run: (reference: Submission) => Promise<RawTest | undefined>,
): Promise<RawTest | undefined> {
  if (!readFileSync(join(dir, publicFiles.brief), 'utf8').includes('throw')) return undefined;
  try {
    return await run(new Submission(answerKey, secretFiles.reference));
  } catch (error) {
    // A school can withhold the reference.
    if (error instanceof SubmissionProblem) return undefined;
    throw error;
  }
}
