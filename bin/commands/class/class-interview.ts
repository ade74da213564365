import { randomInt } from 'node:crypto';
import { ClassInputError, openInterviews } from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findCourseStub } from '../../../learner/index.ts';
import { pluralize } from '../../../text/words.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { readClass } from './change-class.ts';
import { printWrapped } from './print-wrapped.ts';
import { requireGrader } from './require-grader.ts';
import { listenForStop } from './stop-signal.ts';

/** The options of `course class interview`. */
export interface ClassInterviewOptions {
  readonly out: string;
  readonly sample?: number;
  readonly seed?: number;
  readonly sandbox: 'required' | 'auto';
}

/**
 * Writes an interview sheet for one student, or for each student in a random sample. It never
 * prints an answer, because the student may be looking at the screen.
 */
export async function classInterview(
  student: string | undefined,
  { out, sample, sandbox, seed = randomInt(100_000) }: ClassInterviewOptions,
): Promise<ExitCode> {
  if ((student === undefined) === (sample === undefined))
    throw new ClassInputError(
      'Name a student or use --sample, but not both.',
      `For example: npx course class interview --sample 3 --out ${out}`,
    );
  return readClass(out, async (course) => {
    const interviews = await openInterviews(course, readCatalog(courseRoot), seed);
    const rows = sample ? interviews.sample(sample) : [await interviews.find(student!)];
    await requireGrader(sandbox);
    printText(
      `To get the same ${sample ? 'students and ' : ''}questions again, use --seed ${seed}.\n`,
    );
    const { signal, release } = listenForStop();
    let hasAllSheets = true;
    try {
      for (const row of rows) {
        const { id, name } = row.learner;
        printText(`\n${name && name !== id ? `${name} (${id})` : id}\n`);
        const { path, questionCount, notes } = await interviews.writeSheet(row, {
          sandbox,
          signal,
          findStub: findCourseStub,
        });
        for (const note of notes) printWrapped(`  ${note}\n`);
        printText(
          path
            ? `  ${pluralize(questionCount, 'question')}: ${path}\n`
            : '  No questions, so no sheet was written.\n',
        );
        hasAllSheets &&= path !== null;
      }
    } catch (error) {
      if (!signal.aborted) throw error;
      printText(`Stopped. To start over with the same choices, add --seed ${seed}.\n`);
      return exitCode.notPassed;
    } finally {
      release();
    }
    return hasAllSheets ? exitCode.success : exitCode.notPassed;
  });
}
