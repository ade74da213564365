import { findRecipients, formatLearnerName } from '../../../classroom/index.ts';
import { quoteShellArg } from '../../../platform/index.ts';
import { describeTotal } from './change-class.ts';
import { changeOrSave } from './change-or-save.ts';
import { describeUnaffected } from './describe-learner.ts';

/** The options of `course class extend`. */
export interface ClassExtendOptions {
  readonly out: string;
  readonly reason: string;
  readonly team?: boolean;
}

/** Extends a learner's or a team's deadline. `none` restores the deadline from the roster. */
export async function classExtend(
  learner: string,
  time: string,
  { out, reason, team }: ClassExtendOptions,
): Promise<void> {
  const undo = time === 'none';
  await changeOrSave(out, { learner, extension: time, team, reason, undo }, async (course) => {
    const text = undo ? null : time;
    const scope = { wholeTeam: team, isExtension: true };
    const found = await findRecipients(course, learner, scope);
    const extended = await course.extend({ learner, recipients: found, text, reason });
    const { rows } = await findRecipients(course, learner, scope);
    const lines: string[] = [];
    for (const row of rows) {
      const { id, name } = row.learner;
      const note = extended.some((one) => one.learner.id === id)
        ? ''
        : ' Their own, longer extension stays.';
      lines.push(
        `Deadline for ${formatLearnerName(row.learner)}: ${course.formatDeadline(row) ?? 'none'}.${note}`,
      );
      if (row.percentOff > 0)
        lines.push(`The work was submitted after that, so the late penalty is ${row.percentOff}%.`);
      lines.push(`${name} has ${await describeTotal(course, id)}.`);
    }
    if (rows.some(({ cells }) => cells.some(({ held }) => held)))
      lines.push(
        `If this resolves the open question, run: npx course class grade --out ${quoteShellArg(out)}`,
      );
    return `${lines.join('\n')}\n${describeUnaffected(found)}`;
  });
}
