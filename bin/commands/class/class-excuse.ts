import { findRecipients } from '../../../classroom/index.ts';
import { describeTotal } from './change-class.ts';
import { changeOrSave } from './change-or-save.ts';
import { describeLearner, describeUnaffected } from './describe-learner.ts';

/** The options of `course class excuse`. */
export interface ClassExcuseOptions {
  readonly out: string;
  readonly reason: string;
  readonly undo?: boolean;
}

/** Excuses a learner, who then gets no grade. `--undo` reverses it. */
export async function classExcuse(
  learner: string,
  { out, reason, undo = false }: ClassExcuseOptions,
): Promise<void> {
  await changeOrSave(out, { learner, extension: null, reason, undo }, async (course) => {
    const id = await course.excuse({ learner, excused: !undo, reason });
    const name = await describeLearner(course, id);
    const outcome = undo
      ? `${name} is not excused and has ${await describeTotal(course, id)}.\n`
      : `${name} is excused and won't get a grade. To reverse this, add --undo.\n`;
    return outcome + describeUnaffected(await findRecipients(course, id), '');
  });
}
