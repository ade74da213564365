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
    run: addEphemeralContainer,
  },
  {
    name: 'Ephemeral Containers should update the ephemeral containers in an existing pod',
    needs: ['script'],
    async run(cluster) {
      await addEphemeralContainer(cluster);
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
      await waitForRunning(cluster, 'second');
    },
  },
];

/** Adds an ephemeral container to a running Pod, and verifies that exec and logs work for it. */
async function addEphemeralContainer(cluster: ConformanceClient): Promise<void> {
  await startPod(cluster, makePod('target', { command: ['/bin/sleep'], args: ['10000'] }));
  const url = `${cluster.url('pods', 'target')}/ephemeralcontainers`;
  const patch = { spec: { ephemeralContainers: [debuggerContainer] } };
  await cluster.strategicPatch(url, patch);
  await waitForRunning(cluster, 'debugger');
  const { stdout } = await cluster.exec('target', ['/bin/echo', 'marco'], 'debugger');
  cluster.expect(stdout, 'marco\n');
  const hasLogged = async () => (await readLog(cluster, 'target', 'debugger')).includes('polo');
  await cluster.eventually(hasLogged, true, 10);
}

async function waitForRunning(cluster: ConformanceClient, container: string): Promise<void> {
  await cluster.eventually(async () => {
    const { status } = await cluster.get(cluster.url('pods', 'target'));
    const containerStatus = status.ephemeralContainerStatuses?.find(
      ({ name }: { name: string }) => name === container,
    );
    return containerStatus?.state.running !== undefined;
  }, true);
}
