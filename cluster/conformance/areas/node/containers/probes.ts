import type { Container, Pod, Probe } from 'course/kit';
import { isReady } from '../../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, busybox, makePod, shellCommand, startPod } from '../../../pods.ts';

const often = { periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 1 };
/** Well for ten seconds, and then ill, while its port stays open. */
const liveness = { image: agnhost, args: ['liveness'] };
const webServer = { image: agnhost, args: ['test-webserver'] };
const healthServer = { image: agnhost, args: ['grpc-health-checking'] };

/** The file lies in the working directory, because Pods without walls have the /tmp of this computer. */
function readHealth(seconds: number): Partial<Container> {
  const text = `echo ok > health; sleep ${seconds}; rm -f health; sleep 600`;
  return { image: busybox, command: shellCommand(text) };
}

/** Containers that answer their liveness probe as long as it is looked. */
const well: readonly (readonly [test: string, container: Partial<Container>, probe: Probe])[] = [
  ['/healthz http', webServer, { httpGet: { path: '/', port: 80 } }],
  ['GRPC', healthServer, { grpc: { port: 5000 } }],
  ['exec "cat /tmp/health"', readHealth(600), { exec: { command: ['cat', 'health'] } }],
  ['tcp:8080', liveness, { tcpSocket: { port: 8080 } }],
];

/** Containers that do not. */
const ill: typeof well = [
  ['/healthz http', liveness, { httpGet: { path: '/healthz', port: 8080 } }],
  // Nobody listens on this port.
  ['GRPC', healthServer, { grpc: { port: 2333 }, initialDelaySeconds: 3 }],
  ['exec "cat /tmp/health"', readHealth(3), { exec: { command: ['cat', 'health'] } }],
];

/** Upstream: test/e2e/common/node/container_probe.go. */
export const probeChecks: readonly ConformanceCheck[] = [
  ...well.map(
    ([what, container, probe]): ConformanceCheck => ({
      name: `Probing container should *not* be restarted with a ${what} liveness probe`,
      suspect: 'kubelet/probe-worker',
      async run(cluster) {
        const startupProbe = { ...probe, periodSeconds: 1, failureThreshold: 60 };
        const livenessProbe = { ...often, ...probe };
        await startPod(cluster, keptPod({ ...container, startupProbe, livenessProbe }));
        await cluster.consistently(
          () => countRestarts(cluster),
          0,
          container === liveness ? 13 : 4,
        );
      },
    }),
  ),
  ...ill.map(
    ([what, container, probe]): ConformanceCheck => ({
      name: `Probing container should be restarted with a ${what} liveness probe`,
      suspect: 'kubelet/probe-worker',
      async run(cluster) {
        const livenessProbe = { ...often, initialDelaySeconds: 1, ...probe };
        await startPod(cluster, keptPod({ ...container, livenessProbe }, 1));
        await cluster.eventually(async () => Math.min(await countRestarts(cluster), 1), 1);
      },
    }),
  ),
  {
    name: 'Probing container should have monotonically increasing restart count',
    suspect: 'kubelet/probe-worker',
    async run(cluster) {
      const httpGet = { path: '/echo?code=500&msg=ill', port: 8080 };
      const container = { image: agnhost, args: ['netexec'], livenessProbe: { ...often, httpGet } };
      await cluster.create('pods', keptPod(container, 1));
      let most = 0;
      const isThird = async () => {
        const count = await countRestarts(cluster);
        if (count < most) throw cluster.fail(`at least ${most} restarts`, String(count));
        most = count;
        return most >= 3;
      };
      await cluster.eventually(isThird, true, 90);
    },
  },
  {
    name: 'Probing container with readiness probe should not be ready before initial delay and never restart',
    suspect: 'kubelet/probe-worker',
    async run(cluster) {
      const delay = 5;
      const httpGet = { path: '/', port: 80 };
      const readinessProbe = { ...often, httpGet, initialDelaySeconds: delay };
      const { status } = await startPod(cluster, keptPod({ ...webServer, readinessProbe }));
      const ready = status!.conditions!.find(({ type }) => type === 'Ready')!.lastTransitionTime!;
      const started = status!.containerStatuses![0]!.state!.running!.startedAt!;
      const waited = (Date.parse(ready) - Date.parse(started)) / 1000;
      if (waited < delay) throw cluster.fail(`ready after ${delay} seconds`, `after ${waited}`);
      cluster.expect(await countRestarts(cluster), 0);
    },
  },
  {
    name: 'Probing container with readiness probe that fails should never be ready and never restart',
    suspect: 'kubelet/probe-worker',
    async run(cluster) {
      const readinessProbe = { ...often, exec: { command: ['false'] } };
      await cluster.create('pods', keptPod({ ...webServer, readinessProbe }));
      const url = cluster.url('pods', 'probed');
      await cluster.eventually(async () => (await cluster.get(url)).status.phase, 'Running');
      await cluster.consistently(async () => isReady(await cluster.get(url)), false, 5);
      cluster.expect(await countRestarts(cluster), 0);
    },
  },
];

function keptPod(container: Partial<Container>, terminationGracePeriodSeconds = 30): Pod {
  return makePod('probed', container, { restartPolicy: 'Always', terminationGracePeriodSeconds });
}

async function countRestarts(cluster: ConformanceClient): Promise<number> {
  const { status } = await cluster.get(cluster.url('pods', 'probed'));
  return status.containerStatuses?.[0].restartCount ?? 0;
}
