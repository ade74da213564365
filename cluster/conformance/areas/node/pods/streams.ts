import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod, shellCommand, startPod } from '../../../pods.ts';

const loggingPod = makePod('teller', {
  command: shellCommand('echo container is alive; sleep 600'),
});
/** The first byte of a message that carries stdout. */
const stdoutChannel = 1;

/**
 * Checks for exec and logs over the oldest WebSocket protocols. Upstream:
 * test/e2e/common/node/pods.go.
 */
export const streamChecks: readonly ConformanceCheck[] = [
  {
    name: 'Pods should support remote command execution over websockets',
    async run(cluster) {
      await startPod(cluster, loggingPod);
      const query = 'stderr=1&stdout=1&container=main&command=echo&command=remote+execution+test';
      const path = `${cluster.url('pods', 'teller')}/exec?${query}`;
      // Skip the initial empty message on each channel.
      const messages = (await cluster.readWebSocket(path, 'channel.k8s.io')).filter(
        ({ length }) => length > 1,
      );
      const text = messages.map((message) => message.subarray(1)).join('');
      cluster.expect([...new Set(messages.map(([channel]) => channel))], [stdoutChannel]);
      cluster.expect(text, 'remote execution test\n');
    },
  },
  {
    name: 'Pods should support retrieving logs from the container over websockets',
    async run(cluster) {
      await startPod(cluster, loggingPod);
      const path = `${cluster.url('pods', 'teller')}/log?container=main`;
      const getLog = async () => (await cluster.readWebSocket(path, 'binary.k8s.io')).join('');
      await cluster.eventually(getLog, 'container is alive\n', 10);
    },
  },
];
