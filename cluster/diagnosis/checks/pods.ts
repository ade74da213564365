import type { Container, Pod, PodSpec, Stored } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { buildPod, isReady, podsUrl } from '../objects.ts';

const node = 'node-1';

/**
 * Checks how the kubelet runs Pods, reports their status and probes them. The checks run in order
 * on one simulated cluster, whose fake machines only record the kubelet's commands. `suspect` is
 * the exercise most likely at fault if a check fails.
 */
export const podChecks: readonly DiagnosisCheck[] = [
  {
    name: "A container that exits is restarted if its Pod's policy says so. Init containers run first.",
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      const initContainers: Container[] = [{ name: 'prepare', image: 'web' }];
      await createPod(cluster, 'shop', { initContainers });
      await cluster.eventually(async () => listStarts(cluster, 'shop'), ['prepare']);
      await cluster.advanceSeconds(5);
      cluster.expect(listStarts(cluster, 'shop'), ['prepare']);
      await exitLatestContainer(cluster, 'shop', 0);
      await cluster.eventually(async () => listStarts(cluster, 'shop'), ['prepare', 'main']);
      await exitLatestContainer(cluster, 'shop', 1);
      await cluster.eventually(
        async () => listStarts(cluster, 'shop'),
        ['prepare', 'main', 'main'],
      );
      await cluster.eventually(async () => (await readPod(cluster, 'shop')).restarts, 1);
      for (const [name, exitCode] of [
        ['done', 0],
        ['broken', 3],
      ] as const) {
        await createPod(cluster, name, { restartPolicy: exitCode === 0 ? 'OnFailure' : 'Never' });
        await cluster.eventually(async () => listStarts(cluster, name), ['main']);
        await exitLatestContainer(cluster, name, exitCode);
      }
      await cluster.advanceSeconds(30);
      cluster.expect(
        [...listStarts(cluster, 'done'), ...listStarts(cluster, 'broken')],
        ['main', 'main'],
      );
    },
  },
  {
    name: "A Pod's status shows where it is in its lifecycle.",
    suspect: 'kubelet/pod-phase-and-conditions',
    async run(cluster) {
      const statusReader = (name: string) => async () => {
        const { phase, ready, reason } = await readPod(cluster, name);
        return { phase, ready, reason };
      };
      await cluster.eventually(statusReader('shop'), {
        phase: 'Running',
        ready: true,
        reason: undefined,
      });
      await cluster.eventually(statusReader('done'), {
        phase: 'Succeeded',
        ready: false,
        reason: 'PodCompleted',
      });
      await cluster.eventually(statusReader('broken'), {
        phase: 'Failed',
        ready: false,
        reason: 'PodFailed',
      });
      await createPod(cluster, 'waits', { initContainers: [{ name: 'prepare', image: 'web' }] });
      await cluster.eventually(statusReader('waits'), {
        phase: 'Pending',
        ready: false,
        reason: 'ContainersNotReady',
      });
      const { status } = await cluster.get<Pod>(`${podsUrl}/shop`);
      const types = (status?.conditions ?? []).map(({ type }) => type);
      cluster.expect(new Set(types).size === types.length ? 'each once' : types, 'each once');
      cluster.expect(status?.qosClass, 'BestEffort');
    },
  },
  {
    name: 'A failing probe marks a Pod as not ready, or restarts its container.',
    suspect: 'kubelet/probe-worker',
    async run(cluster) {
      const probe = { httpGet: { port: 8080 }, periodSeconds: 5, failureThreshold: 2 };
      const livenessProbe = { ...probe, failureThreshold: 6 };
      const machine = cluster.machines[node]!;
      machine.probeFailure = 'connection refused';
      await createPod(cluster, 'probed', {}, { readinessProbe: probe, livenessProbe });
      const readProbedPod = async () => {
        const { ready, restarts } = await readPod(cluster, 'probed');
        return { ready, restarts };
      };
      await cluster.advanceSeconds(12);
      cluster.expect(await readProbedPod(), { ready: false, restarts: 0 });
      machine.probeFailure = '';
      await cluster.eventually(readProbedPod, { ready: true, restarts: 0 });
      await createPod(
        cluster,
        'slow',
        {},
        { readinessProbe: { ...probe, initialDelaySeconds: 20 } },
      );
      await cluster.advanceSeconds(10);
      cluster.expect((await readPod(cluster, 'slow')).ready, false);
      machine.probeFailure = 'connection refused';
      await cluster.advanceSeconds(16);
      cluster.expect(await readProbedPod(), { ready: false, restarts: 0 });
      await cluster.eventually(readProbedPod, { ready: false, restarts: 1 }, 60);
      machine.probeFailure = '';
      await cluster.eventually(readProbedPod, { ready: true, restarts: 1 });
    },
  },
];

function createPod(
  cluster: DiagnosisCluster,
  name: string,
  spec: Partial<PodSpec> = {},
  container: Partial<Container> = {},
) {
  const nodeSelector = { 'kubernetes.io/hostname': node };
  return cluster.request('POST', podsUrl, buildPod(name, { nodeSelector, ...spec }, container));
}

function getStartCommands(cluster: DiagnosisCluster, name: string) {
  return cluster.machines[node]!.commandsOfType('start-container').filter(
    ({ pod }) => pod.name === name,
  );
}

/** Returns the names of the containers that the machine was asked to start, in order. */
function listStarts(cluster: DiagnosisCluster, name: string): string[] {
  return getStartCommands(cluster, name).map(({ container }) => container.name);
}

/** Makes the Pod's most recently started container exit. */
function exitLatestContainer(
  cluster: DiagnosisCluster,
  name: string,
  exitCode: number,
): Promise<void> {
  return cluster.exitContainer(node, getStartCommands(cluster, name).at(-1)!.id, exitCode);
}

async function readPod(cluster: DiagnosisCluster, name: string) {
  const pod = await cluster.get<Stored<Pod>>(`${podsUrl}/${name}`);
  const { phase, conditions = [], containerStatuses = [] } = pod.status ?? {};
  const reason = conditions.find(({ type }) => type === 'Ready')?.reason;
  return { phase, ready: isReady(pod), reason, restarts: containerStatuses[0]?.restartCount };
}
