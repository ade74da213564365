// Manual points belong to the scale that they were set on. If that changes, a percentage follows
// it. A number of points could mean either the number or the share, so the teacher is asked.
import { quoteShellArg } from '../../../platform/index.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import type { Override } from '../../store/adjustments.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import type { Question } from '../../store/questions.ts';
import { applyPercent, scalePoints } from './points.ts';

/** The `worth` of an older release's points for an exercise that had already been unassigned. */
const unknownWorth = -1;

/** Returns whether an override's points are exempt from the late penalty. */
export function isFinal({ group, beforeLateness }: Override): boolean {
  return !group && !beforeLateness;
}

/** Returns what an exercise or one of its test groups is worth, if the rules say. */
export function getWorth(
  { exercise, group }: Pick<Override, 'exercise' | 'group'>,
  rules: GradingRules,
): number | undefined {
  if (group) return rules.groupPoints?.[exercise]?.[group];
  return rules.exercises.find(({ id }) => id === exercise)?.points;
}

/** Returns the `worth` of an override, even if it has none. `rules` are those of its own class. */
export function getOriginalWorth(override: Override, rules: GradingRules): number | null {
  return override.worth ?? getWorth(override, rules) ?? (override.group ? null : unknownWorth);
}

/** Puts an override on today's scale. If that would take a guess, it has no points. */
export function rescale(override: Override, rules: GradingRules): Override {
  if (!hasOtherScale(override, rules)) return override;
  const { points, worth, percent = null } = override;
  if (percent !== null)
    return { ...override, points: applyPercent(percent, getWorth(override, rules)!) };
  return points === 0 && worth !== 0 ? override : { ...override, points: null };
}

/** Formats an override's points on the assignment's scale, which is what the pages show. */
export function formatShownPoints(override: Override, rules: GradingRules): string | null {
  const { exercise, group, points } = override;
  if (points === null) return null;
  if (hasOtherScale(override, rules)) return formatOriginalPoints(override);
  const of = getWorth({ exercise }, rules);
  return String(group && of !== undefined ? scalePoints(points, of) : points);
}

/** Asks about manual points that can't be rescaled. */
export function askAboutScale(
  learner: StoredLearner,
  override: Override,
  rules: GradingRules,
): Question {
  const { points, worth, uploadId } = override;
  const worthNow = getWorth(override, rules)!;
  const keepShare = formatOverrideCommand(override, `${points}/${worth}`, points! > worth!);
  const keepNumber = formatOverrideCommand(override, `${points}`, points! > worthNow);
  return {
    about: 'points',
    learners: [learner.id],
    exercises: [override.exercise],
    text: `How many manual points does ${formatLearnerName(learner)} get for ${formatTarget(override)}? You gave ${formatOriginalPoints(override)}, but it's now worth ${worthNow}.`,
    remedy: [
      `Set them again, in \`class mark\` or with a command${uploadId ? ' (add --team for the whole team)' : ''}:`,
      ...(worth! > 0 ? [`  ${keepShare}  keeps the share`] : []),
      `  ${keepNumber}  keeps the number`,
    ].join('\n'),
  };
}

/** Names the exercise or the test group that an override is for. */
export function formatTarget({ exercise, group }: Pick<Override, 'exercise' | 'group'>): string {
  return group ? `"${group}" of ${exercise}` : exercise;
}

/** Returns the command that sets other points, or `none`, and keeps the rest of an override. */
export function formatOverrideCommand(
  override: Override,
  value: string,
  isBonus: boolean = false,
): string {
  const { learner, exercise, group, reason } = override;
  const args = [learner, exercise, value, ...(group ? ['--group', group] : [])];
  if (value !== 'none') {
    args.push('--reason', reason.replace(/\s+/g, ' '));
    if (isBonus) args.push('--bonus');
    if (isFinal(override)) args.push('--no-late-penalty');
  }
  return `npx course class override ${args.map(quoteShellArg).join(' ')} --out FOLDER`;
}

function hasOtherScale(override: Override, rules: GradingRules): boolean {
  const { points, worth = null } = override;
  return points !== null && worth !== null && worth !== (getWorth(override, rules) ?? worth);
}

function formatOriginalPoints({ points, worth, percent = null }: Override): string {
  if (percent !== null) return `${applyPercent(percent, 100)}%`;
  return worth === unknownWorth ? `${points}` : `${points} of ${worth}`;
}
