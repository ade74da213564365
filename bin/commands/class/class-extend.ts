import { formatLearnerName } from '../../../classroom/index.ts';
import { quoteShellArg } from '../../../platform/index.ts';
import { describeTotal } from './change-class.ts';
import { changeOrSave } from './change-or-save.ts';

/** The options of `course class extend`. */
export interface ClassExtendOptions {
  readonly out: string;
  readonly reason: string;
}

/** Extends a learner's deadline. `none` restores the deadline from the roster. */
export async function classExtend(
  learner: string,
  time: string,
  { out, reason }: ClassExtendOptions,
): Promise<void> {
  const undo = time === 'none';
  await changeOrSave(out, { learner, extension: time, reason, undo }, async (course) => {
    const text = undo ? null : time;
    const { id, deadline } = await course.extend({ learner, text, reason });
    const { rows } = await course.gradebook();
    const { learner: student, percentOff, cells } = rows.find((row) => row.learner.id === id)!;
    const team = rows.filter((row) => student.group !== '' && row.learner.group === student.group);
    const teammates = team.map((row) => row.learner.id).filter((other) => other !== id);
    const lines = [
      `Deadline for ${formatLearnerName(student)}: ${deadline ?? 'none'}.`,
      percentOff > 0 && `The work was submitted after that, so the late penalty is ${percentOff}%.`,
      `${student.name} has ${await describeTotal(course, id)}.`,
      cells.some(({ held }) => held) &&
        `If this resolves the open question, run: npx course class grade --out ${quoteShellArg(out)}`,
      teammates.length > 0 && `The rest of the team isn't affected: ${teammates.join(', ')}.`,
    ];
    return `${lines.filter(Boolean).join('\n')}\n`;
  });
}
