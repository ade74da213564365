import { join } from 'node:path';
import { courseRoot } from '../../../grader/index.ts';
import { installChart } from '../../addons/helm/install.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';

/** Installs or upgrades the release. `text` is the argument of Helm's `--set`. */
export async function installShop(
  { connection, namespace }: GoalCluster,
  text: string,
): Promise<void> {
  await installChart(connection, {
    chart: join(courseRoot, 'cluster', 'charts', 'shop'),
    name: 'farm-shop',
    namespace,
    files: [],
    settings: [{ text, asText: false }],
    resetValues: false,
    dryRun: false,
  });
}
