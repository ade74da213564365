import { uninstallRelease } from '../../../cluster/index.ts';
import { printText } from '../../terminal.ts';
import { type ClusterOptions, requireCluster } from './cluster-here.ts';
import { orUsageError } from './helm-usage.ts';
import { outcomesText } from './install.ts';

interface UninstallOptions extends ClusterOptions {
  readonly namespace: string;
}

/** Removes a release with all its objects. */
export async function uninstall(name: string, options: UninstallOptions): Promise<void> {
  const cluster = await requireCluster(options);
  const { namespace } = options;
  const outcomes = await uninstallRelease(cluster, { name, namespace }).catch(orUsageError);
  printText(`The release "${name}" was uninstalled.\n\n${outcomesText(outcomes)}\n`);
}
