import { printText } from '../../terminal.ts';
import { changeClass, tellTotal } from './change-class.ts';

/** What `course class excuse` was told. */
export interface ClassExcuseOptions {
  readonly out: string;
  readonly reason: string;
  readonly undo?: boolean;
}

/** Gives a learner no grade, or the grade again. */
export async function classExcuse(
  learner: string,
  { out, reason, undo = false }: ClassExcuseOptions,
): Promise<void> {
  const total = await changeClass(out, async (course) => {
    const id = await course.excuse({ learner, excused: !undo, reason });
    return tellTotal(course, id);
  });
  printText(
    undo
      ? `${learner} is not excused and has ${total}.\n`
      : `${learner} is excused and won't get a grade. To reverse this, add --undo.\n`,
  );
}
