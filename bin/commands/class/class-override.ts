import { ClassInputError, scalePoints } from '../../../grader/index.ts';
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
  const number = points === 'none' ? null : Number(points.replace(/%$/, '').trim() || Number.NaN);
  const unit = points.endsWith('%') ? 'percent' : undefined;
  if (number !== null && !(number >= 0 && number < Number.POSITIVE_INFINITY))
    throw new ClassInputError(
      `The points are ${JSON.stringify(points)}.`,
      'Give a number from 0 up, a percentage such as 50%, or none to take an earlier override back.',
    );
  if (number === null && (bonus || latePenalty === false))
    throw new ClassInputError(
      `${bonus ? '--bonus' : '--no-late-penalty'} has no effect with none, which takes points by hand back.`,
      'Leave it out, or give a number of points.',
    );
  const { total, percentOff, of } = await changeClass(out, async (course) => {
    const id = await course.override({
      learner,
      exercise,
      group,
      points: number,
      unit,
      reason,
      bonus,
      latePenalty,
    });
    const { cells } = (await course.gradebook()).rows.find((row) => row.learner.id === id)!;
    const { percentOff, of } = cells.find((cell) => cell.exercise === exercise)!;
    return { total: await tellTotal(course, id), percentOff, of };
  });
  const what = group === undefined ? exercise : `"${group}" of ${exercise}`;
  const penalty = percentOff > 0 ? `${tellPenalty(percentOff, { group, latePenalty })}\n` : '';
  const scale =
    group === undefined || unit || number === null || scalePoints(number, of) === number
      ? ''
      : `These are ${number} of the exercise's own 100 points, so the pages show ${scalePoints(number, of)}. For a share of the group, give a percentage such as 50%.\n`;
  printText(
    number === null
      ? `${learner} has the graded points for ${what} again: ${total}.\n`
      : `${learner} has ${unit ? `${number} % of the` : number} points for ${what}: ${reason}\n${scale}${penalty}That makes ${total}.\n`,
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
