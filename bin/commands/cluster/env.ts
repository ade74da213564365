import { quoteWord } from '../../../platform/index.ts';
import { type ClusterOptions, requireCluster } from './cluster-here.ts';
import { clusterEnvironment, prependPath } from './environment.ts';
import { proxyExceptions } from './proxy-exceptions.ts';
import { wrapEtcdctl } from './wrap-etcdctl.ts';

/** Prints lines for `eval`, with which any shell speaks to the cluster. */
export async function env(options: ClusterOptions): Promise<void> {
  const cluster = await requireCluster(options);
  const variables = Object.entries({
    ...clusterEnvironment(cluster),
    ...proxyExceptions(process.env, await cluster.listReachable(), cluster.services),
  });
  const lines = variables.map(([name, value]) => `export ${name}=${quoteWord(value)}\n`);
  const programs = wrapEtcdctl(cluster);
  if (programs) lines.push(`${prependPath(programs)}\n`);
  process.stdout.write(lines.join(''));
}
