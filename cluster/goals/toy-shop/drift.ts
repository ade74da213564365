// The third stage: a change made by hand has survived an upgrade, and has to go.
import type { Container, Deployment } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';
import { ClusterApi } from '../../addons/helm/cluster/cluster-api.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { findInManifest } from '../engine/releases.ts';
import { findContainer, installToyShop, name, readVariable } from './release.ts';
import { checkVersion } from './version.ts';

type PatchCall = Call<[object: Deployment, patch: Deployment], Deployment>;

const discount = 'DISCOUNT';
const manualChanges: readonly Container[] = [
  { name: 'shop', env: [{ name: discount, value: '90' }] },
  { name: 'audit', image: 'pause' },
];

const decisions: Decisions<PatchCall> = {
  exercise: 'apiserver/patch',
  listens: ['strategicMergePatch'],
  async summarize(calls) {
    const changes = calls.filter(
      ({ args: [object, patch] }) => hasDiscount(object) && findContainer(patch, 'shop')?.env,
    );
    const upgrade = changes.find(
      ({ args, result }) => hasDiscount(result) && !hasDiscount(args[1]),
    );
    const removal = changes.findLast(({ result }) => !hasDiscount(result));
    return [
      upgrade &&
        summarizePatch(
          upgrade,
          t("The patch didn't mention `DISCOUNT`, so your `mergeEntries` kept it."),
        ),
      removal && summarizePatch(removal, t('With this patch, your code removed the entry.')),
    ];
  },
};

export const driftStage: StageRules = {
  async prepare(cluster) {
    await new ClusterApi(cluster.connection).request({
      method: 'PATCH',
      url: `/apis/apps/v1/namespaces/${cluster.namespace}/deployments/${name}`,
      type: 'strategic-merge-patch+json',
      body: { spec: { template: { spec: { containers: manualChanges } } } },
    });
    await installToyShop(cluster);
  },
  check: async (cluster) => (await checkVersion(cluster)) ?? checkDrift(cluster),
  decisions,
};

async function checkDrift(cluster: GoalCluster): Promise<string | undefined> {
  const live = await cluster.get('deployments', name);
  if (findContainer(live, 'audit')?.image !== 'pause')
    return t("The auditors' container `audit`, with the image `pause`, is missing.");
  const release = await installToyShop(cluster, { dryRun: true });
  const rendered = findInManifest<Deployment>(release, 'Deployment', name);
  const liveShop = findContainer(live, 'shop');
  const renderedShop = findContainer(rendered, 'shop');
  const keys = [...(liveShop?.env ?? []), ...(renderedShop?.env ?? [])].map((each) => each.name);
  if (keys.some((key) => readVariable(liveShop, key) !== readVariable(renderedShop, key)))
    return t("The sale is over, but the container `shop` still differs from the release's.");
  return undefined;
}

function hasDiscount(deployment: Deployment): boolean {
  return readVariable(findContainer(deployment, 'shop'), discount) !== undefined;
}

function summarizePatch(
  { args: [object, patch], result }: PatchCall,
  meaning: string,
): CallSummary {
  return {
    asked: `strategicMergePatch(${formatEnv(object)}, ${formatEnv(patch)})`,
    answered: formatEnv(result),
    meaning,
  };
}

function formatEnv(deployment: Deployment): string {
  const entries = (findContainer(deployment, 'shop')?.env ?? []).map((entry) =>
    '$patch' in entry ? `${entry.name}: ${entry.$patch}` : entry.name,
  );
  return `[${entries.join(', ')}]`;
}
