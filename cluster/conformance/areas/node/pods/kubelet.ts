import type { Container, Pod, Volume, VolumeMount } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, readLog, runPod, shellCommand, startPod } from '../../../pods.ts';

const managedHeader = '# Kubernetes-managed hosts file.';
const hostsPath = '/etc/hosts';
const nodeHostsPath = '/etc/hosts-original';

/** Upstream: test/e2e/common/node/kubelet.go and test/e2e/common/node/kubelet_etc_hosts.go. */
export const kubeletChecks: readonly ConformanceCheck[] = [
  {
    name: 'Kubelet when scheduling a busybox command in a pod should print the output to logs',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await startPod(
        cluster,
        makePod('p', { command: shellCommand("echo 'Hello World' ; sleep 240") }),
      );
      await cluster.eventually(() => readLog(cluster, 'p'), 'Hello World\n', 10);
    },
  },
  {
    name: 'Kubelet when scheduling a busybox command that always fails in a pod should be possible to delete',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await cluster.create('pods', makePod('p', { command: ['false'] }));
      await cluster.request('DELETE', cluster.url('pods', 'p'));
      await cluster.waitForStatusCode(cluster.url('pods', 'p'), 404);
    },
  },
  {
    name: 'Kubelet when scheduling a busybox command that always fails in a pod should have an terminated reason',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await cluster.create('pods', makePod('p', { command: ['false'] }));
      const hasTerminatedWithReason = async () => {
        const { containerStatuses = [] } = (await cluster.get(cluster.url('pods', 'p'))).status;
        const { exitCode = 0, reason = '' } = containerStatuses[0]?.state.terminated ?? {};
        return exitCode !== 0 && reason !== '';
      };
      await cluster.eventually(hasTerminatedWithReason, true);
    },
  },
  {
    name: 'Kubelet when scheduling a read only busybox container should not write to root filesystem',
    needs: ['isolation'],
    async run(cluster) {
      const securityContext = { readOnlyRootFilesystem: true };
      const command = shellCommand('echo test > /file; sleep 240');
      await startPod(cluster, makePod('p', { command, securityContext }));
      // The start of this message differs between shells.
      const hasReadOnlyError = async () =>
        (await readLog(cluster, 'p')).endsWith('/file: Read-only file system\n');
      await cluster.eventually(hasReadOnlyError, true, 10);
    },
  },
  {
    name: 'Kubelet when scheduling an agnhost Pod with hostAliases should write entries to /etc/hosts',
    needs: ['isolation'],
    async run(cluster) {
      const hostAliases = [{ ip: '123.45.67.89', hostnames: ['foo', 'bar'] }];
      const pod = makePod('p', { image: agnhost, args: ['etc-hosts'] }, { hostAliases });
      const log = await runPod(cluster, pod);
      if (!log.includes('123.45.67.89\tfoo\tbar')) throw cluster.fail('123.45.67.89 foo bar', log);
    },
  },
  {
    name: 'KubeletManagedEtcHosts should test kubelet managed /etc/hosts file',
    needs: ['isolation'],
    async run(cluster) {
      await startPod(
        cluster,
        makeHostsPod('own-network', { first: [nodeHostsPath], last: [nodeHostsPath, hostsPath] }),
      );
      await startPod(cluster, makeHostsPod('host-network', { first: [nodeHostsPath] }, true));
      cluster.expect(await isManaged(cluster, 'own-network', 'first'), true);
      cluster.expect(await isManaged(cluster, 'own-network', 'last'), false);
      cluster.expect(await isManaged(cluster, 'host-network', 'first'), false);
    },
  },
];

/** Builds a Pod whose containers mount the node's /etc/hosts at these paths. */
function makeHostsPod(
  name: string,
  paths: Readonly<Record<string, readonly string[]>>,
  hostNetwork = false,
): Pod {
  const volumes: Volume[] = [
    { name: 'hosts', hostPath: { path: hostsPath, type: 'FileOrCreate' } },
  ];
  const containers = Object.entries(paths).map(([name, mountPaths]): Container => {
    const volumeMounts = mountPaths.map((mountPath): VolumeMount => ({ name: 'hosts', mountPath }));
    return { name, image: agnhost, volumeMounts };
  });
  return { metadata: { name }, spec: { containers, volumes, hostNetwork } };
}

/**
 * Checks whether the container's /etc/hosts was written by the kubelet and differs from the node's.
 */
async function isManaged(
  cluster: ConformanceClient,
  pod: string,
  container: string,
): Promise<boolean> {
  const read = async (path: string) => {
    const { stdout } = await cluster.exec(pod, ['cat', path], container);
    if (stdout === '') throw cluster.fail(`something in ${path}`, 'nothing');
    return stdout;
  };
  const containerHosts = await read(hostsPath);
  const nodeHosts = await read(nodeHostsPath);
  return containerHosts.startsWith(managedHeader) && containerHosts !== nodeHosts;
}
