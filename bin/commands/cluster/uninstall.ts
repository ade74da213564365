import { uninstallRelease } from '../../../cluster/index.ts';
import { printText } from '../../terminal.ts';
import { type ClusterOptions, requireCluster } from './current-cluster.ts';
import { formatObjectOutcomes } from './install.ts';
import { rethrowChartError } from './rethrow-chart-error.ts';

interface UninstallOptions extends ClusterOptions {
  readonly namespace: string;
}

/** Uninstalls a Helm release and deletes all its objects. */
export async function uninstall(name: string, options: UninstallOptions): Promise<void> {
  const cluster = await requireCluster(options);
  const { namespace } = options;
  const outcomes = await uninstallRelease(cluster, { name, namespace }).catch(rethrowChartError);
  printText(`The release "${name}" was uninstalled.\n\n${formatObjectOutcomes(outcomes)}\n`);
}
