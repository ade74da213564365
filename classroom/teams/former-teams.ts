// Asks about the points and extensions that a student got with a team that they've left. Any newer
// adjustment to the same thing is the answer.
import { quoteShellArg } from '../../platform/index.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import {
  formatOverrideCommand,
  formatShownPoints,
  formatTarget,
  getWorth,
} from '../gradebook/overrides.ts';
import type { Question } from '../gradebook/questions.ts';
import { formatLearnerName } from '../people/learner-name.ts';
import type { ManualExtension, Override } from '../store/adjustments.ts';
import type { StoredLearner } from '../store/parse-rows.ts';
import type { Team } from './teams.ts';

const advice = 'Run one of these, or set another value for the student or their new team:';

export function askAboutTeamPoints(
  learner: StoredLearner,
  override: Override,
  rules: GradingRules,
): Question {
  const { points, percent = null } = override;
  const kept = percent === null ? `${points}` : `${percent}%`;
  const isBonus = percent === null ? points! > (getWorth(override, rules) ?? 100) : percent > 100;
  return {
    about: 'points',
    learners: [learner.id],
    exercises: [override.exercise],
    text: formatQuestion(
      learner,
      `${formatShownPoints(override, rules)} points for ${formatTarget(override)}`,
      override.team!,
    ),
    remedy: formatChoices(
      formatOverrideCommand(override, 'none'),
      formatOverrideCommand(override, kept, isBonus),
    ),
  };
}

/** `own` is the student's last extension that wasn't a team's. */
export function askAboutTeamExtension(
  learner: StoredLearner,
  { text, team }: ManualExtension,
  own: ManualExtension | undefined,
  rules: GradingRules,
): Question {
  const formatCommand = (time: string): string =>
    `npx course class extend ${quoteShellArg(learner.id)} ${quoteShellArg(time)} --out FOLDER`;
  return {
    about: 'extension',
    learners: [learner.id],
    exercises: rules.exercises.map(({ id }) => id),
    text: formatQuestion(learner, `extension "${text}"`, team!),
    remedy: formatChoices(formatCommand(own?.text ?? 'none'), formatCommand(text!)),
  };
}

function formatQuestion(learner: StoredLearner, what: string, { name }: Team): string {
  return `Does ${formatLearnerName(learner)} keep the ${what} that you gave to their former team${name && `, ${name}`}?`;
}

function formatChoices(drop: string, keep: string): string {
  return `${advice}\n  ${drop}  if not\n  ${keep}  if so`;
}
