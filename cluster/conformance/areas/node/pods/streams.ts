import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod, shellCommand, startPod } from '../../../pods.ts';

const alive = makePod('teller', { command: shellCommand('echo container is alive; sleep 600') });
/** The first byte of a message with what a command prints. */
const stdout = 1;

/** Upstream: test/e2e/common/node/pods.go. These clients speak the oldest protocols. */
export const streamChecks: readonly ConformanceCheck[] = [
  {
    name: 'Pods should support remote command execution over websockets',
    async run(cluster) {
      await startPod(cluster, alive);
      const query = 'stderr=1&stdout=1&container=main&command=echo&command=remote+execution+test';
      const path = `${cluster.url('pods', 'teller')}/exec?${query}`;
      // The first messages are empty, one for each stream.
      const said = (await cluster.readWebSocket(path, 'channel.k8s.io')).filter(
        ({ length }) => length > 1,
      );
      const text = said.map((message) => message.subarray(1)).join('');
      cluster.expect([...new Set(said.map(([channel]) => channel))], [stdout]);
      cluster.expect(text, 'remote execution test\n');
    },
  },
  {
    name: 'Pods should support retrieving logs from the container over websockets',
    async run(cluster) {
      await startPod(cluster, alive);
      const path = `${cluster.url('pods', 'teller')}/log?container=main`;
      const log = async () => (await cluster.readWebSocket(path, 'binary.k8s.io')).join('');
      await cluster.eventually(log, 'container is alive\n', 10);
    },
  },
];
