// Stage 3: the learner must correct two NetworkPolicies. The check queries the network plugin, so
// its verdict is the same on a computer that can't enforce policies.
import type { Service } from 'course/kit';
import { suggestIsolationBriefly } from '../../../grader/hosting.ts';
import { joinSentences, t } from '../../../text/messages.ts';
import { enforcesNetworkPolicies } from '../../runtime/network/firewall.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { listBlockAddresses } from '../engine/network/block-addresses.ts';
import {
  type DecideCall,
  keepLatest,
  summarizeDecision,
} from '../engine/network/policy-decisions.ts';
import { canReachDns, type HypotheticalPod } from '../engine/network/policy-queries.ts';
import {
  describeEndpoint,
  findOpenPort,
  listSamplePods,
} from '../engine/network/policy-samples.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { requireLasting } from '../engine/replacements/require-lasting.ts';
import { listReadyPods } from '../engine/workload-pods.ts';
import { depotNamespace, findStockPods, type StockPods, stockUrl } from './names.ts';
import { check as checkRoutes } from './routes.ts';

async function check(cluster: GoalCluster): Promise<string | undefined> {
  const pods = await findStockPods(cluster);
  if (typeof pods === 'string') return pods;
  const problem =
    (await checkAccess(cluster, pods)) ??
    (await checkStockIngress(cluster, pods)) ??
    (await checkCheckoutEgress(cluster, pods));
  if (problem) return addEnforcementNote(problem);
  const routeProblem = await checkRoutes(cluster);
  return routeProblem && t('Visitors must still get through. {problem}', { problem: routeProblem });
}

/** Explains why the learner's own requests may contradict the check. */
export function addEnforcementNote(problem: string): string {
  if (enforcesNetworkPolicies()) return problem;
  return joinSentences([
    problem,
    t("Without bubblewrap, policies don't block real traffic, so `curl` won't show this."),
    suggestIsolationBriefly(),
  ]);
}

async function checkAccess(
  cluster: GoalCluster,
  { checkouts, stocks }: StockPods,
): Promise<string | undefined> {
  if (!(await canReachDns(cluster, checkouts[0]!)))
    return t("With these policies, the checkout can't resolve the host in `{url}`.", {
      url: stockUrl,
    });
  if (await canReachUrl(cluster, checkouts, stockUrl, stocks)) return undefined;
  return t("With these policies, the checkout gets no response from today's stock at `{url}`.", {
    url: stockUrl,
  });
}

async function checkStockIngress(
  cluster: GoalCluster,
  { stocks }: StockPods,
): Promise<string | undefined> {
  const samples = await listSamples(cluster);
  const strangers = [
    ...(await listReadyPods(cluster, 'cinema')),
    ...samples.filter((pod) => !isApp(pod, cluster.namespace, 'checkout')),
    ...(await listAddresses(cluster.inNamespace(depotNamespace))),
  ];
  const open = await findOpenPort(cluster, strangers, stocks);
  if (!open) return undefined;
  return t('With these policies, {caller} can reach the stock on {protocol} port {port}.', {
    caller: describeEndpoint(open.caller),
    protocol: open.protocol,
    port: open.port,
  });
}

async function checkCheckoutEgress(
  cluster: GoalCluster,
  { checkouts }: StockPods,
): Promise<string | undefined> {
  const others = (await listSamples(cluster)).filter(
    (pod) => !isApp(pod, depotNamespace, 'stock') && pod.labels['k8s-app'] !== 'kube-dns',
  );
  const system = others.filter(({ namespace }) => namespace === 'kube-system');
  const rest = [
    ...others.filter((pod) => !system.includes(pod)),
    ...(await listAddresses(cluster)),
  ];
  // The real Pod's calls are recorded, and these many would push out the ones for the debrief.
  const copy = { namespace: cluster.namespace, labels: checkouts[0]!.metadata.labels ?? {} };
  const open =
    (await findOpenPort(cluster, checkouts, await listReadyPods(cluster, 'cinema'))) ??
    (await findOpenPort(cluster, [copy], rest)) ??
    (await findOpenPort(cluster, [copy], system, ['53/UDP', '53/TCP']));
  if (!open) return undefined;
  return t('With these policies, the checkout can reach {server} on {protocol} port {port}.', {
    server: describeEndpoint(open.server),
    protocol: open.protocol,
    port: open.port,
  });
}

function listSamples(cluster: GoalCluster): Promise<HypotheticalPod[]> {
  return listSamplePods(cluster, { app: 'checkout' }, { app: 'stock' });
}

function isApp(pod: HypotheticalPod, namespace: string, app: string): boolean {
  return pod.namespace === namespace && pod.labels.app === app;
}

/** Leaves out cluster IPs. A policy never sees them, so an `ipBlock` for one opens nothing. */
async function listAddresses(cluster: GoalCluster): Promise<string[]> {
  const services = await cluster.listAt<Service>('/api/v1/services');
  return (await listBlockAddresses(cluster)).filter((address) =>
    services.every(({ spec }) => spec?.clusterIP !== address),
  );
}

const decisions: Decisions<DecideCall> = {
  exercise: 'proxy/network-policy',
  listens: ['decide'],
  // Every call mentions the goal's name, because it's given all the policies.
  about: '"name":"checkout-',
  async summarize(calls) {
    const dns = 'checkout → coredns:53/UDP';
    const cinema = 'checkout → cinema:8080/TCP';
    return [
      summarizeDecision(calls, dns, 'denied', t("No rule matched the checkout's DNS query.")),
      summarizeDecision(keepLatest(calls), dns, 'allowed', t('Now the DNS query gets through.')),
      summarizeDecision(
        keepLatest(calls),
        cinema,
        'denied',
        t('The cinema is still out of reach.'),
      ),
    ];
  },
};

export const policyStage: StageRules = { check: requireLasting(check), decisions };
