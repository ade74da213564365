import { t } from '../../../text/messages.ts';
import type { GoalRules } from './goal.ts';
import { describeCannotTest } from './trials/cannot-test.ts';

/**
 * Maps each requirement's title, which the learner sees, to the check that explains why it isn't
 * met. Mark the titles with `msg`.
 */
export type Requirements = Readonly<Record<string, GoalRules['check']>>;

/**
 * Combines requirements into a build goal's check. If any is unmet, the check returns the first
 * problem followed by a checklist.
 */
export function checkRequirements(requirements: Requirements): GoalRules['check'] {
  return async (cluster) => {
    const reasons: (string | undefined)[] = [];
    for (const check of Object.values(requirements))
      reasons.push(await check(cluster).catch(describeCannotTest));
    const firstReason = reasons.find((reason) => reason !== undefined);
    const checklist = Object.keys(requirements).map(
      (name, index) => `${reasons[index] ? '○' : '✓'} ${t(name)}`,
    );
    return firstReason && [firstReason, ...checklist].join('\n');
  };
}
