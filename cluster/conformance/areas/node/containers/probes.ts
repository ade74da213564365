import type { Container, Pod, Probe } from 'course/kit';
import { isReady } from '../../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, busybox, makePod, shellCommand, startPod } from '../../../pods.ts';

const fastProbe = { periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 1 };
/** Reports healthy for ten seconds and unhealthy after that, while its port stays open. */
const livenessServer = { image: agnhost, args: ['liveness'] };
const webServer = { image: agnhost, args: ['test-webserver'] };
const grpcServer = { image: agnhost, args: ['grpc-health-checking'] };

/**
 * Builds a container that keeps a `health` file for this many seconds. The file is in the working
 * directory because Pods without isolation share the host's /tmp.
 */
function healthFileContainer(seconds: number): Partial<Container> {
  const script = `echo ok > health; sleep ${seconds}; rm -f health; sleep 600`;
  return { image: busybox, command: shellCommand(script) };
}

/** Containers that pass their liveness probe for the duration of the check. */
const healthyCases: readonly (readonly [
  test: string,
  container: Partial<Container>,
  probe: Probe,
])[] = [
  ['/healthz http', webServer, { httpGet: { path: '/', port: 80 } }],
  ['GRPC', grpcServer, { grpc: { port: 5000 } }],
  ['exec "cat /tmp/health"', healthFileContainer(600), { exec: { command: ['cat', 'health'] } }],
  ['tcp:8080', livenessServer, { tcpSocket: { port: 8080 } }],
];

/** Containers that fail their liveness probe. */
const unhealthyCases: typeof healthyCases = [
  ['/healthz http', livenessServer, { httpGet: { path: '/healthz', port: 8080 } }],
  // Nothing listens on this port.
  ['GRPC', grpcServer, { grpc: { port: 2333 }, initialDelaySeconds: 3 }],
  ['exec "cat /tmp/health"', healthFileContainer(3), { exec: { command: ['cat', 'health'] } }],
];

/** Upstream: test/e2e/common/node/container_probe.go. */
export const probeChecks: readonly ConformanceCheck[] = [
  ...healthyCases.map(
    ([title, container, probe]): ConformanceCheck => ({
      name: `Probing container should *not* be restarted with a ${title} liveness probe`,
      suspect: 'kubelet/probe-worker',
      async run(cluster) {
        const startupProbe = { ...probe, periodSeconds: 1, failureThreshold: 60 };
        const livenessProbe = { ...fastProbe, ...probe };
        await startPod(cluster, makeProbedPod({ ...container, startupProbe, livenessProbe }));
        await cluster.consistently(
          () => countRestarts(cluster),
          0,
          container === livenessServer ? 13 : 4,
        );
      },
    }),
  ),
  ...unhealthyCases.map(
    ([title, container, probe]): ConformanceCheck => ({
      name: `Probing container should be restarted with a ${title} liveness probe`,
      suspect: 'kubelet/probe-worker',
      async run(cluster) {
        const livenessProbe = { ...fastProbe, initialDelaySeconds: 1, ...probe };
        await startPod(cluster, makeProbedPod({ ...container, livenessProbe }, 1));
        await cluster.eventually(async () => Math.min(await countRestarts(cluster), 1), 1);
      },
    }),
  ),
  {
    name: 'Probing container should have monotonically increasing restart count',
    suspect: 'kubelet/probe-worker',
    async run(cluster) {
      const httpGet = { path: '/echo?code=500&msg=ill', port: 8080 };
      const container = {
        image: agnhost,
        args: ['netexec'],
        livenessProbe: { ...fastProbe, httpGet },
      };
      await cluster.create('pods', makeProbedPod(container, 1));
      let highestCount = 0;
      const hasRestartedThreeTimes = async () => {
        const count = await countRestarts(cluster);
        if (count < highestCount)
          throw cluster.fail(`at least ${highestCount} restarts`, String(count));
        highestCount = count;
        return highestCount >= 3;
      };
      await cluster.eventually(hasRestartedThreeTimes, true, 90);
    },
  },
  {
    name: 'Probing container with readiness probe should not be ready before initial delay and never restart',
    suspect: 'kubelet/probe-worker',
    async run(cluster) {
      const delaySeconds = 5;
      const httpGet = { path: '/', port: 80 };
      const readinessProbe = { ...fastProbe, httpGet, initialDelaySeconds: delaySeconds };
      const { status } = await startPod(cluster, makeProbedPod({ ...webServer, readinessProbe }));
      const readyAt = status!.conditions!.find(({ type }) => type === 'Ready')!.lastTransitionTime!;
      const startedAt = status!.containerStatuses![0]!.state!.running!.startedAt!;
      const waitedSeconds = (Date.parse(readyAt) - Date.parse(startedAt)) / 1000;
      if (waitedSeconds < delaySeconds)
        throw cluster.fail(`ready after ${delaySeconds} seconds`, `after ${waitedSeconds}`);
      cluster.expect(await countRestarts(cluster), 0);
    },
  },
  {
    name: 'Probing container with readiness probe that fails should never be ready and never restart',
    suspect: 'kubelet/probe-worker',
    async run(cluster) {
      const readinessProbe = { ...fastProbe, exec: { command: ['false'] } };
      await cluster.create('pods', makeProbedPod({ ...webServer, readinessProbe }));
      const url = cluster.url('pods', 'probed');
      await cluster.eventually(async () => (await cluster.get(url)).status.phase, 'Running');
      await cluster.consistently(async () => isReady(await cluster.get(url)), false, 5);
      cluster.expect(await countRestarts(cluster), 0);
    },
  },
];

function makeProbedPod(container: Partial<Container>, terminationGracePeriodSeconds = 30): Pod {
  return makePod('probed', container, { restartPolicy: 'Always', terminationGracePeriodSeconds });
}

async function countRestarts(cluster: ConformanceClient): Promise<number> {
  const { status } = await cluster.get(cluster.url('pods', 'probed'));
  return status.containerStatuses?.[0].restartCount ?? 0;
}
