import { spawnSync } from 'node:child_process';

/**
 * Returns whether the installed etcdctl defaults to the v2 API unless `ETCDCTL_API` is 3. That's
 * true up to 3.3, which Ubuntu 22.04 ships. From 3.6 on, etcdctl warns that the variable is
 * unknown.
 */
export function needsEtcdctlApiVariable(): boolean {
  const { ETCDCTL_API: _, ...env } = process.env;
  const { stdout } = spawnSync('etcdctl', ['--version'], { encoding: 'utf8', env, timeout: 5000 });
  return stdout?.includes('API version: 2') ?? false;
}
