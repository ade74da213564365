import type { Exercise } from '../../exercises/index.ts';
import { formatLinesReport, type Grader, getExerciseSteps } from '../../grader/index.ts';
import type { LearnerSession } from '../../learner/index.ts';
import { learnerFile, watchFile } from '../../learner/index.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { printText } from '../terminal.ts';
import { gradeExercise, typeCheckBeside, withTypeErrors } from './grade-exercise.ts';
import { waitForInterrupt } from './grade-watch.ts';

/** For editors: grades whichever file is saved, and tells its failures at their lines. */
export async function tellLinesOnSaves(
  grader: Grader,
  session: LearnerSession,
  exercises: readonly Exercise[],
): Promise<ExitCode> {
  // One after the other: an editor can save many files at once.
  let last = Promise.resolve();
  const watches = exercises.map((exercise) =>
    watchFile(learnerFile(session.workspace, exercise), () => {
      last = last.then(() => tellLines(grader, session, exercise));
    }),
  );
  await waitForInterrupt();
  await Promise.all(watches.map((watch) => watch.stop()));
  return exitCode.success;
}

async function tellLines(grader: Grader, session: LearnerSession, exercise: Exercise) {
  process.stdout.write(`Grading ${exercise.id}\n`);
  try {
    const types = typeCheckBeside(session, [exercise])(exercise);
    const record = await withTypeErrors(await gradeExercise(grader, session, exercise), types);
    process.stdout.write(formatLinesReport(record, getExerciseSteps(exercise)));
  } catch (error) {
    printText(`Grading failed: ${(error as Error).message}\n`, process.stderr);
  }
  process.stdout.write(`Graded ${exercise.id}\n`);
}
