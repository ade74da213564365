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
  path: string,
  { out, sandbox, submitted, reason }: ClassAddOptions,
): Promise<ExitCode> {
  if (path !== 'none' && submitted === undefined)
    throw new ClassInputError(
      `The submission time of ${path} is missing.`,
      'Add the time when it arrived, such as --submitted "2026-12-04 18:00".',
    );
  const work = path === 'none' ? null : { path: resolve(path), submitted: submitted! };
  return changeClass(out, (course) =>
    gradeAdditions(course, { sandbox }, async () => {
      printText(`${escapeControlChars(await course.addWork({ learner, work, reason }))}\n`);
    }),
  );
}
