import type { Exercise } from '../../exercises/index.ts';
import { formatLinesReport, type Grader, getExerciseSteps } from '../../grader/index.ts';
import type { LearnerSession } from '../../learner/index.ts';
import { learnerFile, watchFile } from '../../learner/index.ts';
import { startTypeCheck, withTypeErrors } from '../../presenter/index.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { waitForAbort, withInterrupt } from '../interrupt.ts';
import { printText } from '../terminal.ts';
import { gradeExercise } from './grade-exercise.ts';

/**
 * Watch mode for editors: grades whichever file is saved and prints its failures with their line
 * numbers.
 */
export async function watchWithLinesReporter(
  grader: Grader,
  session: LearnerSession,
  exercises: readonly Exercise[],
): Promise<ExitCode> {
  // Grade one file at a time, because an editor can save many at once.
  let queue = Promise.resolve();
  const watches = exercises.map((exercise) =>
    watchFile(learnerFile(session.workspace, exercise), () => {
      queue = queue.then(() => gradeAndPrintLines(grader, session, exercise));
    }),
  );
  await withInterrupt(waitForAbort);
  await Promise.all(watches.map((watch) => watch.stop()));
  return exitCode.success;
}

async function gradeAndPrintLines(grader: Grader, session: LearnerSession, exercise: Exercise) {
  process.stdout.write(`Grading ${exercise.id}\n`);
  try {
    const typeCheck = startTypeCheck(session, [exercise])(exercise);
    const graded = await gradeExercise(grader, session, exercise, { trigger: 'watch' });
    const record = await withTypeErrors(graded, typeCheck);
    process.stdout.write(formatLinesReport(record, getExerciseSteps(exercise)));
  } catch (error) {
    printText(`Grading failed: ${(error as Error).message}\n`, process.stderr);
  }
  process.stdout.write(`Graded ${exercise.id}\n`);
}
