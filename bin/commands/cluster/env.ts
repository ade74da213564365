import { quoteShellArg } from '../../../platform/index.ts';
import { type ClusterOptions, requireCluster } from './current-cluster.ts';
import { getShellVariables, prependPath } from './environment.ts';
import { wrapEtcdctl } from './wrap-etcdctl.ts';

/** Prints `export` lines that connect a shell to the cluster when passed to `eval`. */
export async function env(options: ClusterOptions): Promise<void> {
  const cluster = await requireCluster(options);
  const variables = Object.entries(await getShellVariables(cluster));
  const lines = variables.map(([name, value]) => `export ${name}=${quoteShellArg(value)}\n`);
  const wrapperDir = wrapEtcdctl(cluster);
  if (wrapperDir) lines.push(`${prependPath(wrapperDir)}\n`);
  process.stdout.write(lines.join(''));
}
