import { printText } from '../../terminal.ts';
import { changeClass, describeTotal } from './change-class.ts';
import { describeLearner } from './describe-learner.ts';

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
  const { name, total } = await changeClass(out, async (course) => {
    const id = await course.excuse({ learner, excused: !undo, reason });
    return { name: await describeLearner(course, id), total: await describeTotal(course, id) };
  });
  printText(
    undo
      ? `${name} is not excused and has ${total}.\n`
      : `${name} is excused and won't get a grade. To reverse this, add --undo.\n`,
  );
}
