import { join } from 'node:path';
import { courseRoot } from '../../../grader/index.ts';
import {
  type InstallRequest,
  type InstallResult,
  installChart,
} from '../../addons/helm/install.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';

export const chartDir = join(courseRoot, 'cluster', 'charts', 'toy-shop');
/** The values that the release starts with. */
export const valuesFile = join(courseRoot, 'cluster', 'goals', 'toy-shop', 'values.yaml');

/** Installs or upgrades the release. Without new values, it reuses the release's own. */
export function installToyShop(
  { connection, namespace }: GoalCluster,
  options: Partial<InstallRequest>,
): Promise<InstallResult> {
  const defaults = { files: [], settings: [], resetValues: false, dryRun: false };
  return installChart(connection, { chart: chartDir, namespace, ...defaults, ...options });
}
