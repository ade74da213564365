import { type ClusterOptions, requireCluster } from './current-cluster.ts';
import { formatExports, getShellVariables, prependPath } from './environment.ts';
import { wrapEtcdctl } from './wrap-etcdctl.ts';

/** Prints `export` lines that connect a shell to the cluster when passed to `eval`. */
export async function env(options: ClusterOptions): Promise<void> {
  const cluster = await requireCluster(options);
  const lines = formatExports(await getShellVariables(cluster));
  const wrapperDir = wrapEtcdctl(cluster);
  if (wrapperDir) lines.push(prependPath(wrapperDir));
  process.stdout.write(`${lines.join('\n')}\n`);
}
