import { ClassInputError } from '../../../grader/index.ts';
import { printText } from '../../terminal.ts';
import { changeClass, tellTotal } from './change-class.ts';

/** What `course class override` was told. */
export interface ClassOverrideOptions {
  readonly out: string;
  readonly reason: string;
  readonly group?: string;
  readonly bonus?: boolean;
  readonly latePenalty?: boolean;
}

/** Sets a learner's points for an exercise or one group of its tests, or takes that back; later gradings leave it. */
export async function classOverride(
  learner: string,
  exercise: string,
  points: string,
  { out, reason, group, bonus, latePenalty }: ClassOverrideOptions,
): Promise<void> {
  const number = points === 'none' ? null : Number(points.trim() || Number.NaN);
  if (number !== null && !(number >= 0 && number < Number.POSITIVE_INFINITY))
    throw new ClassInputError(
      `The points are ${JSON.stringify(points)}.`,
      'Give a number from 0 up, or none to take an earlier override back.',
    );
  const { total, percentOff } = await changeClass(out, async (course) => {
    const id = await course.override({
      learner,
      exercise,
      group,
      points: number,
      reason,
      bonus,
      latePenalty,
    });
    const { cells } = (await course.gradebook()).rows.find((row) => row.learner.id === id)!;
    const { percentOff } = cells.find((cell) => cell.exercise === exercise)!;
    return { total: await tellTotal(course, id), percentOff };
  });
  const what = group === undefined ? exercise : `"${group}" of ${exercise}`;
  const penalty = percentOff > 0 ? `${tellPenalty(percentOff, { group, latePenalty })}\n` : '';
  printText(
    number === null
      ? `${learner} has the graded points for ${what} again: ${total}.\n`
      : `${learner} has ${number} points for ${what}: ${reason}\n${penalty}That makes ${total}.\n`,
  );
}

function tellPenalty(
  percentOff: number,
  { group, latePenalty = true }: { group: string | undefined; latePenalty: boolean | undefined },
): string {
  if (!latePenalty) return `The late penalty of ${percentOff} % is not taken off.`;
  const taken = `The work was late, so ${percentOff} % are taken off.`;
  return group === undefined ? `${taken} To take nothing off, add --no-late-penalty.` : taken;
}
