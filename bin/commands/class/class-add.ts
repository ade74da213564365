import { resolve } from 'node:path';
import { ClassInputError } from '../../../classroom/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import type { ExitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { changeClass } from './change-class.ts';
import type { ClassGradeOptions } from './class-grade.ts';
import { gradeAdditions } from './grade-additions.ts';

/** The options of `course class add`. */
export interface ClassAddOptions extends Pick<ClassGradeOptions, 'out' | 'sandbox'> {
  readonly submitted?: string;
  readonly reason: string;
}

/** Adds one more upload for a student and grades it. `none` takes back their last addition. */
export async function classAdd(
  learner: string,
  paths: readonly string[],
  { out, sandbox, submitted, reason }: ClassAddOptions,
): Promise<ExitCode> {
  const takesBack = paths.length === 1 && paths[0] === 'none';
  if (!takesBack && submitted === undefined)
    throw new ClassInputError(
      `The submission time of ${paths.join(', ')} is missing.`,
      'Add the time when it arrived, such as --submitted "2026-12-04 18:00".',
    );
  const work = takesBack
    ? null
    : { paths: paths.map((path) => resolve(path)), submitted: submitted! };
  return changeClass(out, (course) =>
    gradeAdditions(course, { sandbox }, async () => {
      printText(`${escapeControlChars(await course.addWork({ learner, work, reason }))}\n`);
    }),
  );
}
