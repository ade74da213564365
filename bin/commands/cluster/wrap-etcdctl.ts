import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import type { RunningCluster } from '../../../cluster/index.ts';
import { isInstalled } from './kubectl-here.ts';

/** It leaves the PATH itself before it looks for the real etcdctl, so that the wrappers of two clusters end there, too. */
const wrapper = `#!/bin/sh
# etcdctl rejects a flag if its variable is also set. This script lets the flag win.
for word; do
  case "$word" in
    --) break;;
    --endpoints|--endpoints=*) unset ETCDCTL_ENDPOINTS;;
    --cacert|--cacert=*) unset ETCDCTL_CACERT;;
    --cert|--cert=*) unset ETCDCTL_CERT;;
    --key|--key=*) unset ETCDCTL_KEY;;
  esac
  case "\${word#--cacert=}" in /etc/kubernetes/*/ca.crt)
    [ -e "\${word#--cacert=}" ] || echo 'This cluster has no /etc/kubernetes. Use --endpoints="\${ETCDCTL_ENDPOINTS%%,*}" --cacert="$ETCDCTL_CACERT" --cert="$ETCDCTL_CERT" --key="$ETCDCTL_KEY", or leave these flags out.' >&2
  esac
done
rest=$PATH: others=
while [ -n "$rest" ]; do
  folder=\${rest%%:*} rest=\${rest#*:}
  [ "$folder/etcdctl" -ef "$0" ] || others=$others:$folder
done
PATH=\${others#:} exec etcdctl "$@"
`;

/**
 * Writes an `etcdctl` into the cluster's folder that takes `--endpoints` and the certificates as flags although their variables are set. The
 * variables stay, because people's scripts read them. Gives the folder for the front of the PATH, or undefined if it cannot help.
 */
export function wrapEtcdctl({
  kubeconfig,
}: Pick<RunningCluster, 'kubeconfig'>): string | undefined {
  const folder = join(dirname(kubeconfig), 'bin');
  if (!isInstalled('etcdctl') || folder.includes(delimiter)) return undefined;
  mkdirSync(folder, { recursive: true });
  // Another shell can run it at this moment.
  const fresh = join(folder, `.etcdctl-${process.pid}`);
  writeFileSync(fresh, wrapper, { mode: 0o755 });
  renameSync(fresh, join(folder, 'etcdctl'));
  return folder;
}
