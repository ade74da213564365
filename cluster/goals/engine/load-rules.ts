import type { GoalRules } from './goal.ts';
import { isStanding } from './goal-standing.ts';
import { tellUntried } from './trials/cannot-try.ts';

/** Loads the code of a goal. The bundler takes every folder's check.ts along. */
export async function loadRules(name: string): Promise<GoalRules> {
  const rules: GoalRules = await import(`../${name}/check.ts`);
  const gone = `This goal isn't set up. Start it again: \`npx course cluster goal ${name}\``;
  return {
    ...rules,
    check: async (cluster) =>
      (await rules.check(cluster).catch(tellUntried)) ??
      ((await isStanding(cluster)) ? undefined : gone),
  };
}
