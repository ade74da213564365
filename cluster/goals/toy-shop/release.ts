import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ConfigMap, Container, Deployment } from 'course/kit';
import { courseRoot } from '../../../grader/index.ts';
import { t } from '../../../text/messages.ts';
import {
  type InstallRequest,
  type InstallResult,
  installChart,
} from '../../addons/helm/install.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { findInManifest } from '../engine/releases.ts';

export const name = 'toy-shop';
const stockName = 'toy-shop-stock';
const chartDir = join(courseRoot, 'cluster', 'charts', name);
const variables = { COLOR: 'green', CURRENCY: 'EUR' };

/** Installs or upgrades the release. Without new values, it reuses the release's own. */
export function installToyShop(
  { connection, namespace }: GoalCluster,
  options: Partial<InstallRequest> = {},
): Promise<InstallResult> {
  const defaults = { files: [], settings: [], resetValues: false, dryRun: false };
  return installChart(connection, { chart: chartDir, namespace, ...defaults, ...options });
}

/** Puts the chart's defaults and the release's values where the task's commands read them. */
export async function publishValues(cluster: GoalCluster, ours: string): Promise<void> {
  const data = { defaults: readFileSync(join(chartDir, 'values.yaml'), 'utf8'), ours };
  await cluster.createIfAbsent('configmaps', { metadata: { name: 'values' } });
  await cluster.patch('configmaps', 'values', { data });
}

/**
 * The live objects must be right, and so must the original chart with the release's values.
 * `checkMore` adds a later stage's requirements for the shop's container.
 */
export async function checkRelease(
  cluster: GoalCluster,
  checkMore?: (shop: Container) => string | undefined,
): Promise<string | undefined> {
  const shop = await cluster.get('deployments', name);
  const stock = await cluster.get('configmaps', stockName);
  const liveProblem = checkObjects(shop, stock, checkMore) ?? (await checkRunning(cluster, name));
  if (liveProblem) return liveProblem;
  const rendered = await installToyShop(cluster, { dryRun: true });
  const problem = checkObjects(
    findInManifest(rendered, 'Deployment', name),
    findInManifest(rendered, 'ConfigMap', stockName),
    checkMore,
  );
  return (
    problem &&
    t(
      'The next upgrade would undo manual edits, so the fix belongs in the values. Without those edits: {problem}',
      { problem },
    )
  );
}

/** Finds a container in a Deployment, or in a patch for one. */
export function findContainer(
  deployment: Deployment | undefined,
  containerName: string,
): Container | undefined {
  return deployment?.spec?.template?.spec?.containers?.find((each) => each.name === containerName);
}

/** Returns the value of a container's variable. In a list that `--set` built, an entry may be null. */
export function readVariable(container: Container | undefined, key: string): string | undefined {
  return container?.env?.findLast((each) => each?.name === key)?.value;
}

function checkObjects(
  deployment: Deployment | undefined,
  stock: ConfigMap | undefined,
  checkMore?: (shop: Container) => string | undefined,
): string | undefined {
  if (!deployment) return t('There is no Deployment `{name}`.', { name });
  const shop = findContainer(deployment, 'shop');
  if (!shop) return t('The Deployment has no container `shop`.');
  const label = Object.entries(deployment.spec?.template.spec?.nodeSelector ?? {})[0]?.join('=');
  if (label)
    return t("The shop's `nodeSelector` requires a node with the label `{label}`.", { label });
  for (const [variable, value] of Object.entries(variables)) {
    if (readVariable(shop, variable) !== value)
      return t("The shop doesn't have `{variable}={value}`.", { variable, value });
  }
  if (stock?.data?.region !== 'north')
    return t("The ConfigMap `toy-shop-stock` doesn't have the region `north`.");
  return checkMore?.(shop);
}
