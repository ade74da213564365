import { t } from '../../../text/messages.ts';
import { explainBackOffs } from './back-offs.ts';
import { recordCalls } from './decisions.ts';
import type { GoalRules } from './goal.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { isSetupComplete } from './setup-marker.ts';
import { suggestRestart } from './suggest-restart.ts';
import { describeCannotTest } from './trials/cannot-test.ts';

/** Imports a goal's `check.ts`. The bundler includes every file that matches the dynamic import. */
export async function loadRules(name: string): Promise<GoalRules> {
  const rules: GoalRules = await import(`../${name}/check.ts`);
  const { requireLasting } = await import('./replacements/require-lasting.ts');
  const isOutage = Object.hasOwn(rules, 'outage');
  // An outage accepts first aid, because its second stage tests whether the fix lasts.
  const check = isOutage ? rules.check : requireLasting(rules.check);
  const describeNotSetUp = () =>
    t("This goal isn't set up. Start it again: `npx course cluster goal {name}`", { name });
  return {
    ...rules,
    async check(cluster) {
      const missing = await check(cluster).catch(describeCannotTest);
      if (await rules.isLostInRestart?.(cluster))
        return suggestRestart(cluster, t("The cluster restarted, which undid this goal's setup."));
      // The recording ends whenever the cluster restarts, for example to load a saved file.
      const isInProgress = missing !== undefined || isOutage;
      if (rules.decisions && isInProgress) await recordCalls(cluster, rules.decisions);
      if (missing === undefined)
        return (await isSetupComplete(cluster)) ? undefined : describeNotSetUp();
      return rules.hidesBackOffs ? missing : explainBackOffs(cluster, missing);
    },
  };
}

/** Returns whether the learner can continue this goal without setting it up again. */
export async function isGoalSetUp(cluster: GoalCluster): Promise<boolean> {
  const { isLostInRestart } = await loadRules(cluster.namespace);
  return (await isSetupComplete(cluster)) && !(await isLostInRestart?.(cluster));
}
