import {
  ClassInputError,
  type CourseClass,
  findLearnerCell,
  findOverride,
  findRecipients,
  formatLearnerName,
  parsePoints,
  scalePoints,
} from '../../../classroom/index.ts';
import { printText } from '../../terminal.ts';
import { changeClass, describeTotal } from './change-class.ts';
import { describeReplaced, describeUnaffected } from './describe-learner.ts';

/** The options of `course class override`. */
export interface ClassOverrideOptions {
  readonly out: string;
  readonly reason?: string;
  readonly group?: string;
  readonly team?: boolean;
  readonly bonus?: boolean;
  readonly latePenalty?: boolean;
}

/**
 * Overrides a learner's or a team's points for an exercise or one test group. `none` removes the
 * override. Regrading preserves it.
 */
export async function classOverride(
  learner: string,
  exerciseName: string,
  points: string,
  options: ClassOverrideOptions,
): Promise<void> {
  const { out, reason, group, team, bonus, latePenalty } = options;
  const { points: number = null, unit } = parsePoints(points) ?? {};
  if (number === null && points !== 'none')
    throw new ClassInputError(
      `${JSON.stringify(points)} isn't a valid number of points.`,
      'Pass a number (0 or more), a share such as 50% or 6/12, or none to remove an earlier override.',
    );
  if (number !== null && reason === undefined)
    throw new ClassInputError(
      'Manual points need a reason, which the student will see.',
      'Add one, such as --reason "typo in the brief".',
    );
  if (number === null && (bonus || latePenalty === false))
    throw new ClassInputError(
      `${bonus ? '--bonus' : '--no-late-penalty'} has no effect with none, which removes the override.`,
      'Remove the option, or pass a number of points.',
    );
  const lines = await changeClass(out, async (course) => {
    const recipients = await findRecipients(course, learner, {
      wholeTeam: team,
      exercise: exerciseName,
    });
    const { rows } = recipients;
    const before = await course.listOverrides();
    const saved = await course.override({
      learner: rows[0]!.learner.id,
      recipients,
      exercise: exerciseName,
      group,
      points: number,
      unit,
      reason: reason ?? '',
      bonus,
      latePenalty,
    });
    const outcomes: string[] = [];
    for (const row of rows)
      outcomes.push(
        await describeOutcome(course, { ...saved, learner: row.learner.id }, points, options),
      );
    const own = before.filter(
      (one) => !one.uploadId && one.exercise === saved.exercise && one.group === saved.group,
    );
    const oldPoints = rows.map((row) =>
      own.some((one) => one.learner === row.learner.id)
        ? formatPoints(findOverride(row, saved))
        : undefined,
    );
    const replaced = recipients.upload
      ? describeReplaced(rows, oldPoints, formatPoints(saved))
      : '';
    return [...outcomes, replaced, describeUnaffected(recipients)];
  });
  printText(lines.join(''));
}

/** Teammates' outcomes can differ, because each has their own deadline. */
async function describeOutcome(
  course: CourseClass,
  saved: { readonly learner: string; readonly exercise: string; readonly group?: string | null },
  points: string,
  { reason, group, latePenalty }: ClassOverrideOptions,
): Promise<string> {
  const { points: number = null, unit } = parsePoints(points) ?? {};
  const { row, cell, id } = await findLearnerCell(course, saved.learner, saved.exercise);
  const name = formatLearnerName(row.learner);
  const total = await describeTotal(course, id);
  const { exercise, percentOff, of } = cell;
  const target = group === undefined ? exercise : `"${group}" of ${exercise}`;
  const penalty =
    percentOff > 0 ? `${describeLatePenalty(percentOff, { group, latePenalty })}\n` : '';
  const scaleNote =
    group === undefined || unit || number === null || scalePoints(number, of) === number
      ? ''
      : `That's ${number} on the exercise's own 100-point scale, so the pages show ${scalePoints(number, of)}. To award a share of the group's points, pass a percentage such as 50%.\n`;
  const ignoredNote =
    cell.override && cell.ignoredGroups
      ? "Points for test groups don't count while the whole exercise has manual points.\n"
      : '';
  const remains = (await course.listOverrides()).some(
    (one) => one.learner === id && one.exercise === exercise && one.group === saved.group,
  );
  return number === null
    ? `${name} is back to ${remains ? "their team's points" : 'the automatic score'} for ${target}. Total: ${total}.\n`
    : `${name} has ${unit ? `${points} of the` : number} points for ${target}: ${reason}\n${scaleNote}${ignoredNote}${penalty}Total: ${total}.\n`;
}

function formatPoints(
  override: { points: number | null; reason: string } | null,
): string | undefined {
  return override ? `${override.points} points (${override.reason})` : undefined;
}

function describeLatePenalty(
  percentOff: number,
  { group, latePenalty = true }: { group: string | undefined; latePenalty: boolean | undefined },
): string {
  if (!latePenalty) return `The ${percentOff}% late penalty is waived.`;
  const message = `The work was late, so a ${percentOff}% penalty applies.`;
  return group === undefined ? `${message} To waive it, add --no-late-penalty.` : message;
}
