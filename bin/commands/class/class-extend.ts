import { quoteWord } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';
import { changeClass, tellTotal } from './change-class.ts';

/** What `course class extend` was told. */
export interface ClassExtendOptions {
  readonly out: string;
  readonly reason: string;
}

/** Gives a learner more time, or leaves that to the roster again. */
export async function classExtend(
  learner: string,
  time: string,
  { out, reason }: ClassExtendOptions,
): Promise<void> {
  const lines = await changeClass(out, async (course) => {
    const text = time === 'none' ? null : time;
    const { id, deadline } = await course.extend({ learner, text, reason });
    const { rows } = await course.gradebook();
    const { learner: own, percentOff, cells } = rows.find((row) => row.learner.id === id)!;
    const team = rows.filter((row) => own.group !== '' && row.learner.group === own.group);
    const others = team.map((row) => row.learner.id).filter((other) => other !== id);
    return [
      `Deadline for ${id}: ${deadline ?? 'none'}.`,
      percentOff > 0 && `The work was submitted after that, so the late penalty is ${percentOff}%.`,
      `${id} has ${await tellTotal(course, id)}.`,
      cells.some(({ held }) => held) &&
        `If this resolves the open question, run: npx course class grade --out ${quoteWord(out)}`,
      others.length > 0 && `The rest of the team isn't affected: ${others.join(', ')}.`,
    ];
  });
  printText(`${lines.filter(Boolean).join('\n')}\n`);
}
