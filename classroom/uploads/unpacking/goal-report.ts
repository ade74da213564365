import * as v from 'valibot';
import { msg, t } from '../../../text/messages.ts';
import { listOf } from '../../inputs/common/stored-json.ts';

export const GoalReportSchema = v.object({
  reached: listOf(v.string()),
  notReached: listOf(v.string()),
  /** The signature of the same file. */
  from: v.optional(v.string()),
});

/**
 * What a hand-in.txt says about the assignment's goals. It names the unreached ones too, so that a
 * goal which was assigned later doesn't look unreached.
 */
export type GoalReport = Readonly<v.InferOutput<typeof GoalReportSchema>>;

const labels = { reached: msg('Goals reached'), notReached: msg('Goals not reached') } as const;

/** More than twice what all the course's goals need. */
const maxListLength = 2000;

/** Formats a report's lines for hand-in.txt. Returns none if it has no goals. */
export function formatGoalReport(report: GoalReport): string[] {
  return (['reached', 'notReached'] as const)
    .filter((list) => report[list].length > 0)
    .map((list) => `${t(labels[list])}: ${report[list].join(', ')}`);
}

/** Reads the goals in a hand-in.txt, ignoring malformed lines. Returns null if there are none. */
export function parseGoalReport(text: string): GoalReport | null {
  const readList = (label: string): string[] => {
    const line = new RegExp(`^${label}: ([a-z0-9, -]{1,${maxListLength}})$`, 'm');
    const [, list = ''] = line.exec(text) ?? [];
    return list.match(/[^, ]+/g) ?? [];
  };
  const reached = readList(labels.reached);
  const notReached = readList(labels.notReached);
  return reached.length + notReached.length > 0 ? { reached, notReached } : null;
}

/** Removes the lines about goals, so that nothing in them can be mistaken for submitted code. */
export function removeGoalReport(text: string): string {
  return text.replace(new RegExp(`^(?:${labels.reached}|${labels.notReached}): .*`, 'gm'), '');
}
