import { randomInt } from 'node:crypto';
import { ClassInputError, formatOutOption, openInterviews } from '../../../classroom/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { readClass } from './change-class.ts';
import { printWrapped } from './print-wrapped.ts';

/** The options of `course class interview`. */
export interface ClassInterviewOptions {
  readonly out: string;
  readonly sample?: number;
  readonly exercise?: string;
  readonly seed?: number;
}

/**
 * Writes an interview sheet for one student, or for each student in a random sample. It never
 * prints an answer, because the student may be looking at the screen.
 */
export async function classInterview(
  student: string | undefined,
  { out, sample, exercise, seed = randomInt(100_000) }: ClassInterviewOptions,
): Promise<ExitCode> {
  if ((student === undefined) === (sample === undefined))
    throw new ClassInputError(
      'Name a student or use --sample, but not both.',
      `For example: npx course class interview --sample 3 ${formatOutOption(out)}`,
    );
  return readClass(out, async (course) => {
    const interviews = await openInterviews(course, seed, exercise);
    const rows = sample ? interviews.sample(sample) : [await interviews.find(student!)];
    printText(
      `To get the same ${sample ? 'students and ' : ''}questions again, use --seed ${seed}${exercise ? ' and the same --exercise' : ''}.\n`,
    );
    let hasAllSheets = true;
    for (const row of rows) {
      const { id, name } = row.learner;
      const { sheet, notes } = await interviews.writeSheet(row);
      printText(`\n${name && name !== id ? `${name} (${id})` : id}\n`);
      for (const note of notes) printWrapped(`  ${note}\n`);
      printText(
        sheet
          ? `  ${sheet.exercise}: ${sheet.path}\n`
          : '  There is no code to talk about, so no sheet was written.\n',
      );
      hasAllSheets &&= sheet !== null;
    }
    return hasAllSheets ? exitCode.success : exitCode.notPassed;
  });
}
