import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import type { RunningCluster } from '../../../cluster/index.ts';
import { isInstalled } from './installed-programs.ts';

/**
 * The end of a wrapper script. It removes its own directory from the PATH before running the
 * program of the same name, so that even stacked wrappers end at the real one.
 */
export const execWrappedProgram = `rest=$PATH: others=
while [ -n "$rest" ]; do
  folder=\${rest%%:*} rest=\${rest#*:}
  [ "$folder/\${0##*/}" -ef "$0" ] || others=$others:$folder
done
PATH=\${others#:} exec "\${0##*/}" "$@"
`;

const wrapperScript = `#!/bin/sh
# These would be meant for another etcd.
unset ETCDCTL_DISCOVERY_SRV ETCDCTL_USER ETCDCTL_PASSWORD
[ "$ETCDCTL_API" = 3 ] || unset ETCDCTL_API
# etcdctl rejects a flag if its variable is also set. This script lets the flag win.
endpoints=$ETCDCTL_ENDPOINTS
for word; do
  case "$word" in
    --) break;;
    --endpoints|--endpoints=*) unset ETCDCTL_ENDPOINTS;;
    --cacert|--cacert=*) unset ETCDCTL_CACERT;;
    --cert|--cert=*) unset ETCDCTL_CERT;;
    --key|--key=*) unset ETCDCTL_KEY;;
  esac
  case "\${word#--cacert=}" in /etc/kubernetes/*/ca.crt)
    [ -e "\${word#--cacert=}" ] || echo 'This cluster has no /etc/kubernetes. Use --endpoints='"\${endpoints%%,*}"' --cacert="$ETCDCTL_CACERT" --cert="$ETCDCTL_CERT" --key="$ETCDCTL_KEY", or leave these flags out.' >&2
  esac
done
${execWrappedProgram}`;

/**
 * Writes an `etcdctl` wrapper into the cluster's directory that lets `--endpoints` and the
 * certificate flags override their environment variables. The variables stay set, because users'
 * scripts read them. Returns the directory to put first on the PATH, or undefined if the wrapper
 * can't be used.
 */
export function wrapEtcdctl({
  kubeconfig,
}: Pick<RunningCluster, 'kubeconfig'>): string | undefined {
  const folder = join(dirname(kubeconfig), 'bin');
  if (!isInstalled('etcdctl') || folder.includes(delimiter)) return undefined;
  mkdirSync(folder, { recursive: true });
  // Replace the file atomically, because another shell may be running it right now.
  const tempPath = join(folder, `.etcdctl-${process.pid}`);
  writeFileSync(tempPath, wrapperScript, { mode: 0o755 });
  renameSync(tempPath, join(folder, 'etcdctl'));
  return folder;
}
