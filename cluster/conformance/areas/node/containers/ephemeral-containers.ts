import type { EphemeralContainer } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, busybox, makePod, readLog, startPod } from '../../../pods.ts';

const debuggerContainer: EphemeralContainer = {
  name: 'debugger',
  image: busybox,
  command: ['/bin/sh', '-c', 'while true; do echo polo; sleep 2; done'],
  stdin: true,
  tty: true,
};

/** Upstream: test/e2e/common/node/ephemeral_containers.go. */
export const ephemeralContainerChecks: readonly ConformanceCheck[] = [
  {
    name: 'Ephemeral Containers will start an ephemeral container in an existing pod',
    needs: ['script'],
    run: joinPod,
  },
  {
    name: 'Ephemeral Containers should update the ephemeral containers in an existing pod',
    needs: ['script'],
    async run(cluster) {
      await joinPod(cluster);
      const url = `${cluster.url('pods', 'target')}/ephemeralcontainers`;
      cluster.expect((await cluster.get(url)).spec.ephemeralContainers.length, 1);
      await cluster.update(url, ({ spec }) =>
        spec.ephemeralContainers.push({
          name: 'second',
          image: agnhost,
          imagePullPolicy: 'IfNotPresent',
          terminationMessagePolicy: 'File',
        }),
      );
      cluster.expect((await cluster.get(url)).spec.ephemeralContainers.length, 2);
      await awaitRunning(cluster, 'second');
    },
  },
];

/** Starts a container in a Pod that runs, and uses it as any other. */
async function joinPod(cluster: ConformanceClient): Promise<void> {
  await startPod(cluster, makePod('target', { command: ['/bin/sleep'], args: ['10000'] }));
  const url = `${cluster.url('pods', 'target')}/ephemeralcontainers`;
  const patch = { spec: { ephemeralContainers: [debuggerContainer] } };
  const contentType = 'application/strategic-merge-patch+json';
  await cluster.request('PATCH', url, patch, { contentType });
  await awaitRunning(cluster, 'debugger');
  const { stdout } = await cluster.exec('target', ['/bin/echo', 'marco'], 'debugger');
  cluster.expect(stdout, 'marco\n');
  const log = async () => (await readLog(cluster, 'target', 'debugger')).includes('polo');
  await cluster.eventually(log, true, 10);
}

async function awaitRunning(cluster: ConformanceClient, container: string): Promise<void> {
  await cluster.eventually(async () => {
    const { status } = await cluster.get(cluster.url('pods', 'target'));
    const found = status.ephemeralContainerStatuses?.find(
      ({ name }: { name: string }) => name === container,
    );
    return found?.state.running !== undefined;
  }, true);
}
