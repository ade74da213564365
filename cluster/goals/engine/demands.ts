import type { GoalRules } from './goal.ts';
import { tellUntried } from './trials/cannot-try.ts';

/** What a task asks for, in a few words, with the check that says why it is open. */
export type Demands = Readonly<Record<string, GoalRules['check']>>;

/** The check of a task that builds: it lists each demand as met or open, and says what the first open one lacks. */
export function checkDemands(demands: Demands): GoalRules['check'] {
  return async (cluster) => {
    const reasons: (string | undefined)[] = [];
    for (const check of Object.values(demands))
      reasons.push(await check(cluster).catch(tellUntried));
    const first = reasons.find((reason) => reason !== undefined);
    const list = Object.keys(demands).map((name, at) => `${reasons[at] ? '○' : '✓'} ${name}`);
    return first && [first, ...list].join('\n');
  };
}
