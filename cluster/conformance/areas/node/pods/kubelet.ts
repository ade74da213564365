import type { Container, Pod, Volume, VolumeMount } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, readLog, runPod, shellCommand, startPod } from '../../../pods.ts';

const managed = '# Kubernetes-managed hosts file.';
const [hosts, original] = ['/etc/hosts', '/etc/hosts-original'];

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
      const status = async () => (await cluster.send('GET', cluster.url('pods', 'p'))).status;
      await cluster.eventually(status, 404);
    },
  },
  {
    name: 'Kubelet when scheduling a busybox command that always fails in a pod should have an terminated reason',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await cluster.create('pods', makePod('p', { command: ['false'] }));
      const end = async () => {
        const { containerStatuses = [] } = (await cluster.get(cluster.url('pods', 'p'))).status;
        const { exitCode = 0, reason = '' } = containerStatuses[0]?.state.terminated ?? {};
        return exitCode !== 0 && reason !== '';
      };
      await cluster.eventually(end, true);
    },
  },
  {
    name: 'Kubelet when scheduling a read only busybox container should not write to root filesystem',
    needs: ['walls'],
    async run(cluster) {
      const securityContext = { readOnlyRootFilesystem: true };
      const command = shellCommand('echo test > /file; sleep 240');
      await startPod(cluster, makePod('p', { command, securityContext }));
      // Each shell begins this sentence in its own way.
      const isRefused = async () =>
        (await readLog(cluster, 'p')).endsWith('/file: Read-only file system\n');
      await cluster.eventually(isRefused, true, 10);
    },
  },
  {
    name: 'Kubelet when scheduling an agnhost Pod with hostAliases should write entries to /etc/hosts',
    needs: ['walls'],
    async run(cluster) {
      const hostAliases = [{ ip: '123.45.67.89', hostnames: ['foo', 'bar'] }];
      const pod = makePod('p', { image: agnhost, args: ['etc-hosts'] }, { hostAliases });
      const log = await runPod(cluster, pod);
      if (!log.includes('123.45.67.89\tfoo\tbar')) throw cluster.fail('123.45.67.89 foo bar', log);
    },
  },
  {
    name: 'KubeletManagedEtcHosts should test kubelet managed /etc/hosts file',
    needs: ['walls'],
    async run(cluster) {
      await startPod(
        cluster,
        readHosts('own-network', { first: [original], last: [original, hosts] }),
      );
      await startPod(cluster, readHosts('host-network', { first: [original] }, true));
      cluster.expect(await isManaged(cluster, 'own-network', 'first'), true);
      cluster.expect(await isManaged(cluster, 'own-network', 'last'), false);
      cluster.expect(await isManaged(cluster, 'host-network', 'first'), false);
    },
  },
];

/** A Pod whose containers see the node's own /etc/hosts at these paths. */
function readHosts(
  name: string,
  paths: Readonly<Record<string, readonly string[]>>,
  hostNetwork = false,
): Pod {
  const volumes: Volume[] = [{ name: 'hosts', hostPath: { path: hosts, type: 'FileOrCreate' } }];
  const containers = Object.entries(paths).map(([name, mounted]): Container => {
    const volumeMounts = mounted.map((mountPath): VolumeMount => ({ name: 'hosts', mountPath }));
    return { name, image: agnhost, volumeMounts };
  });
  return { metadata: { name }, spec: { containers, volumes, hostNetwork } };
}

/** Whether the kubelet has written this container's /etc/hosts, and it is not that of the node. */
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
  const [own, ofNode] = [await read(hosts), await read(original)];
  return own.startsWith(managed) && own !== ofNode;
}
