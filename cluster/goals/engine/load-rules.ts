import { t } from '../../../text/messages.ts';
import { explainBackOffs } from './back-offs.ts';
import { recordCalls } from './decisions.ts';
import type { GoalRules, StageRules } from './goal.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { isSetupComplete } from './setup-marker.ts';
import { suggestRestart } from './suggest-restart.ts';
import { describeCannotTest } from './trials/cannot-test.ts';

/** Imports a goal's `check.ts`. The bundler includes every file that matches the dynamic import. */
export async function loadRules(name: string): Promise<GoalRules> {
  const rules: GoalRules = { ...(await import(`../${name}/check.ts`)) };
  const { requireLasting } = await import('./replacements/require-lasting.ts');
  const { laterStages } = rules;
  // A stage may accept first aid, so a goal with stages decides for itself what has to last.
  if (!laterStages)
    return { ...rules, check: wrapCheck(requireLasting(rules.check), rules, rules) };
  return {
    ...rules,
    check: wrapCheck(rules.check, rules, rules),
    laterStages: laterStages.map((stage) => ({
      ...stage,
      check: wrapCheck(stage.check, stage, rules),
    })),
  };
}

/** Adds what every goal's check has in common. */
function wrapCheck(
  check: StageRules['check'],
  stage: StageRules,
  rules: GoalRules,
): StageRules['check'] {
  return async (cluster) => {
    const missing = await check(cluster).catch(describeCannotTest);
    if (await rules.isLostInRestart?.(cluster))
      return suggestRestart(cluster, t("The cluster restarted, which undid this goal's setup."));
    // The recording ends whenever the cluster restarts, for example to load a saved file.
    if (missing !== undefined || stage.trial) await recordCalls(cluster, stage.decisions);
    if (missing !== undefined)
      return rules.hidesBackOffs ? missing : explainBackOffs(cluster, missing);
    if (await isSetupComplete(cluster)) return undefined;
    return t("This goal isn't set up. Start it again: `npx course cluster goal {name} --restart`", {
      name: cluster.namespace,
    });
  };
}

/** Returns whether the learner can continue this goal without setting it up again. */
export async function isGoalSetUp(cluster: GoalCluster): Promise<boolean> {
  const { isLostInRestart, laterStages } = await loadRules(cluster.namespace);
  // An earlier version of the course may have set up this goal before it had stages.
  if (laterStages && cluster.connection.stageStore?.read('stage')?.goal !== cluster.namespace)
    return false;
  return (await isSetupComplete(cluster)) && !(await isLostInRestart?.(cluster));
}
