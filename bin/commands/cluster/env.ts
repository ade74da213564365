import { quoteShellArg } from '../../../platform/index.ts';
import { type ClusterOptions, requireCluster } from './current-cluster.ts';
import { getClusterEnvironment, prependPath } from './environment.ts';
import { getNoProxyVariables } from './no-proxy.ts';
import { wrapEtcdctl } from './wrap-etcdctl.ts';

/** Prints `export` lines that connect a shell to the cluster when passed to `eval`. */
export async function env(options: ClusterOptions): Promise<void> {
  const cluster = await requireCluster(options);
  const variables = Object.entries({
    ...getClusterEnvironment(cluster),
    ...getNoProxyVariables(process.env, await cluster.listReachable(), cluster.services),
  });
  const lines = variables.map(([name, value]) => `export ${name}=${quoteShellArg(value)}\n`);
  const wrapperDir = wrapEtcdctl(cluster);
  if (wrapperDir) lines.push(`${prependPath(wrapperDir)}\n`);
  process.stdout.write(lines.join(''));
}
