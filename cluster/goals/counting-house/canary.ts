import type { StatefulSet } from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import { type GoalCluster, pollsPerSecond } from '../engine/goal-cluster.ts';
import { requireStep, waitUntilPasses } from '../engine/outage/polling.ts';
import { checkShards } from './shards.ts';

const versions = ['v1', 'v1', 'v2'];
const typo = { name: 'VERSION', value: 'v2' };
const maxReplacementPolls = 90 * pollsPerSecond;

const decisions: Decisions<Call<[StatefulSet, number, string], string>> = {
  exercise: 'controllers/statefulset',
  listens: ['revisionFor'],
  async summarize(calls) {
    const call = calls.findLast(({ args: [, ordinal] }) => ordinal === 0);
    if (!call || call.result === call.args[2]) return [];
    const meaning = t(
      "Your `revisionFor` chose the old revision instead of the newest. That's how a partition holds back the Pods below it, even when they're replaced.",
    );
    return [{ asked: 'revisionFor(ledger-0, …)', answered: t('the old revision'), meaning }];
  },
};

/** The learner must unblock a rollout that has a typo, but let it reach only the last shard. */
export const canaryStage: StageRules = {
  async prepare(cluster, report) {
    report(t('A colleague is rolling out version 2.'));
    await rollOutTypo(cluster);
    await requireStep(cluster, async () => {
      const env = (await cluster.get('pods', 'ledger-2'))?.spec?.containers[0]?.env;
      if (env?.some(({ value }) => value === typo.value)) return undefined;
      return t("The StatefulSet didn't replace `ledger-2`.");
    });
  },
  check: (cluster) => checkShards(cluster, versions),
  async trial(cluster, report) {
    report(t("Deleting the ledger's Pods, and waiting for their replacements."));
    for (const ordinal of versions.keys()) await cluster.delete('pods', `ledger-${ordinal}`);
    const problem = await waitUntilPasses(cluster, () => checkShards(cluster), maxReplacementPolls);
    return problem ?? checkShards(cluster, versions);
  },
  decisions,
};

async function rollOutTypo(cluster: GoalCluster): Promise<void> {
  const set = await cluster.get('statefulsets', 'ledger');
  const containers = set?.spec?.template.spec?.containers.map((container) => ({
    ...container,
    env: container.env?.map((variable) => (variable.name === typo.name ? typo : variable)),
  }));
  const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { partition: 0 } };
  await cluster.patch('statefulsets', 'ledger', {
    spec: { updateStrategy, template: { spec: { containers } } },
  });
}
