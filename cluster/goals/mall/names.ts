// Stage 2: the learner must make the checkout's URL lead to the stock server in another namespace.
import type { Pod, Stored } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { requireStep } from '../engine/outage/polling.ts';
import { requireLasting } from '../engine/replacements/require-lasting.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

export const depotNamespace = 'mall-depot';
export const stockUrl = 'http://stock:8080';

/** The ready Pods at both ends of a stock request. */
export interface StockPods {
  readonly checkouts: readonly Stored<Pod>[];
  readonly stocks: readonly Stored<Pod>[];
}

/** Returns the Pods at both ends of a stock request, or a message that says what's wrong with them. */
export async function findStockPods(cluster: GoalCluster): Promise<StockPods | string> {
  const depot = cluster.inNamespace(depotNamespace);
  if (!(await depot.get('deployments', 'stock')))
    return suggestRestart(cluster, t("Today's stock server has been deleted."));
  const problem = (await checkRunning(cluster, 'checkout')) ?? (await checkRunning(depot, 'stock'));
  if (problem) return problem;
  const checkouts = await listReadyPods(cluster, 'checkout');
  const aliases = checkouts.flatMap(({ spec }) => spec?.hostAliases ?? []);
  if (aliases.some(({ hostnames }) => hostnames?.includes('stock')))
    return t('The checkout has a hard-coded address for `stock`.');
  return { checkouts, stocks: await listReadyPods(depot, 'stock') };
}

async function prepare(cluster: GoalCluster, report: (progress: string) => void): Promise<void> {
  report(t('Opening the checkout …'));
  await requireStep(cluster, () => checkRunning(cluster.inNamespace(depotNamespace), 'stock'));
  await requireStep(cluster, () => checkRunning(cluster, 'stock', 'checkout'));
}

async function check(cluster: GoalCluster): Promise<string | undefined> {
  const pods = await findStockPods(cluster);
  if (typeof pods === 'string') return pods;
  if (await canReachUrl(cluster, pods.checkouts, stockUrl, pods.stocks)) return undefined;
  return t("The checkout's requests to `{url}` don't all reach today's stock server.", {
    url: stockUrl,
  });
}

type AnswerCall = Call<[name: string, type: string], { records: { type: string }[] }>;

const decisions: Decisions<AnswerCall> = {
  exercise: 'addons/cluster-dns',
  listens: ['ClusterDns.answer'],
  about: 'stock.mall',
  async summarize(calls) {
    const describe = (
      namespace: string,
      recordType: string,
      meaning: string,
    ): CallSummary | undefined => {
      const name = `stock.${namespace}.svc.cluster.local`;
      const call = calls.findLast(
        ({ args, result }) =>
          args[0] === name && args[1] === 'A' && result.records[0]?.type === recordType,
      );
      const answered = JSON.stringify(call?.result.records);
      return call && { asked: `answer('${name}', 'A').records`, answered, meaning };
    };
    return [
      describe('mall', 'CNAME', t('Your Service made the old name an alias.')),
      describe(depotNamespace, 'A', t("The lookup ended at the cluster IP of today's stock.")),
    ];
  },
};

export const nameStage: StageRules = { prepare, check: requireLasting(check), decisions };
