import { matchesLabelSelector, type Pod, type Stored } from 'course/kit';
import { countHealthy } from '../../kubernetes/components/disruption/count-healthy.ts';
import { checkDeployment } from '../engine/check-deployment.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

/**
 * The learner must create PodDisruptionBudgets that let a drain evict one `ward` Pod at a time,
 * protect `surgery` and don't select `canteen`.
 */
export const check = checkRequirements({
  'Let a drain evict one `ward` Pod at a time': (cluster) => checkWardBudget(cluster, 2),
  'Keep that true if `ward` grows to 6 Pods': (cluster) => checkWardBudget(cluster, 6),
  'Prevent a drain from evicting the `surgery` Pod': async (cluster) => {
    const result = await findBudget(cluster, 'surgery', 1);
    if (typeof result === 'string') return result;
    const rejection = await dryRunEviction(cluster, result.pod);
    if (rejection?.includes('disruption budget')) return undefined;
    return rejection ?? 'A drain can evict the `surgery` Pod.';
  },
  'Leave `canteen` running, without a budget': async (cluster) => {
    const [budget] = await listBudgets(cluster, await listReadyPods(cluster, 'canteen'));
    if (budget) return `The budget \`${budget.metadata.name}\` also selects \`canteen\`.`;
    return checkDeployment(cluster, 'canteen');
  },
});

/**
 * Checks that the budget allows exactly one eviction if `ward` has `size` Pods. Testing a second
 * eviction would require a real first one, so this uses the disruption controller's calculation.
 */
async function checkWardBudget(cluster: GoalCluster, size: number): Promise<string | undefined> {
  const result = await findBudget(cluster, 'ward', 2);
  if (typeof result === 'string') return result;
  const rejection = await dryRunEviction(cluster, result.pod);
  if (rejection) return `The apiserver refuses to evict a \`ward\` Pod: ${rejection}`;
  const { healthy, desiredHealthy } = countHealthy(result.budget, Array(size).fill(result.pod));
  if (healthy - desiredHealthy === 1) return undefined;
  return `If \`ward\` has ${size} Pods, a drain can evict ${Math.max(0, healthy - desiredHealthy)} of them at once.`;
}

/**
 * Returns a Deployment's only PodDisruptionBudget and one of its Pods, or a message that describes
 * the problem.
 */
async function findBudget(cluster: GoalCluster, name: string, minPods: number) {
  const problem = await checkDeployment(cluster, name);
  if (problem) return problem;
  const pods = await listReadyPods(cluster, name);
  const [pod] = pods;
  if (!pod || pods.length < minPods) return `\`${name}\` must keep at least ${minPods} Pods.`;
  const [budget, second] = await listBudgets(cluster, pods);
  if (!budget) return `No budget selects the Pods of \`${name}\`.`;
  if (second) return `More than one budget selects the Pods of \`${name}\`.`;
  const labels = (await cluster.get('deployments', name))?.spec?.template.metadata?.labels;
  if (matchesLabelSelector(budget.spec?.selector, labels)) return { budget, pod };
  return `The budget \`${budget.metadata.name}\` wouldn't select the Pods of \`${name}\` after a rollout.`;
}

async function listBudgets(cluster: GoalCluster, pods: readonly Stored<Pod>[]) {
  return (await cluster.list('poddisruptionbudgets')).filter(({ spec }) =>
    pods.some(({ metadata }) => matchesLabelSelector(spec?.selector, metadata.labels)),
  );
}

/**
 * Dry-runs an eviction. Returns the apiserver's error message, or undefined if the eviction is
 * allowed.
 */
function dryRunEviction(cluster: GoalCluster, pod: Stored<Pod>): Promise<string | undefined> {
  const { name, namespace } = pod.metadata;
  const url = `/api/v1/namespaces/${namespace}/pods/${name}/eviction?dryRun=All`;
  const deleteOptions = { dryRun: ['All'] };
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name }, deleteOptions };
  return cluster.request({ method: 'POST', url, body }).then(
    () => undefined,
    ({ message }: Error) => message,
  );
}
