import type { Container, Pod, PodSpec, Stored } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { isReady, makePod, podsUrl } from '../objects.ts';

const node = 'node-1';

/** What kubelets do with Pods. */
export const podChecks: readonly DiagnosisCheck[] = [
  {
    name: "A container that exits is restarted if its Pod's policy says so. Init containers run first.",
    suspect: 'kubelet/compute-pod-actions',
    async look(cluster) {
      const initContainers: Container[] = [{ name: 'prepare', image: 'web' }];
      await createPod(cluster, 'shop', { initContainers });
      await cluster.await(async () => startsOf(cluster, 'shop'), ['prepare']);
      await cluster.pass(5);
      cluster.expect(startsOf(cluster, 'shop'), ['prepare']);
      await end(cluster, 'shop', 0);
      await cluster.await(async () => startsOf(cluster, 'shop'), ['prepare', 'main']);
      await end(cluster, 'shop', 1);
      await cluster.await(async () => startsOf(cluster, 'shop'), ['prepare', 'main', 'main']);
      await cluster.await(async () => (await readPod(cluster, 'shop')).restarts, 1);
      for (const [name, exitCode] of [
        ['done', 0],
        ['broken', 3],
      ] as const) {
        await createPod(cluster, name, { restartPolicy: exitCode === 0 ? 'OnFailure' : 'Never' });
        await cluster.await(async () => startsOf(cluster, name), ['main']);
        await end(cluster, name, exitCode);
      }
      await cluster.pass(30);
      cluster.expect(
        [...startsOf(cluster, 'done'), ...startsOf(cluster, 'broken')],
        ['main', 'main'],
      );
    },
  },
  {
    name: "A Pod's status shows where it is in its lifecycle.",
    suspect: 'kubelet/pod-phase-and-conditions',
    async look(cluster) {
      const tell = (name: string) => async () => {
        const { phase, ready, reason } = await readPod(cluster, name);
        return { phase, ready, reason };
      };
      await cluster.await(tell('shop'), { phase: 'Running', ready: true, reason: undefined });
      await cluster.await(tell('done'), {
        phase: 'Succeeded',
        ready: false,
        reason: 'PodCompleted',
      });
      await cluster.await(tell('broken'), { phase: 'Failed', ready: false, reason: 'PodFailed' });
      await createPod(cluster, 'waits', { initContainers: [{ name: 'prepare', image: 'web' }] });
      await cluster.await(tell('waits'), {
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
    async look(cluster) {
      const probe = { httpGet: { port: 8080 }, periodSeconds: 5, failureThreshold: 2 };
      const livenessProbe = { ...probe, failureThreshold: 6 };
      const machine = cluster.machines[node]!;
      machine.probeFailure = 'connection refused';
      await createPod(cluster, 'probed', {}, { readinessProbe: probe, livenessProbe });
      const look = async () => {
        const { ready, restarts } = await readPod(cluster, 'probed');
        return { ready, restarts };
      };
      await cluster.pass(12);
      cluster.expect(await look(), { ready: false, restarts: 0 });
      machine.probeFailure = '';
      await cluster.await(look, { ready: true, restarts: 0 });
      await createPod(
        cluster,
        'slow',
        {},
        { readinessProbe: { ...probe, initialDelaySeconds: 20 } },
      );
      await cluster.pass(10);
      cluster.expect((await readPod(cluster, 'slow')).ready, false);
      machine.probeFailure = 'connection refused';
      await cluster.pass(16);
      cluster.expect(await look(), { ready: false, restarts: 0 });
      await cluster.await(look, { ready: false, restarts: 1 }, 60);
      machine.probeFailure = '';
      await cluster.await(look, { ready: true, restarts: 1 });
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
  return cluster.do('POST', podsUrl, makePod(name, { nodeSelector, ...spec }, container));
}

function ordersOf(cluster: DiagnosisCluster, name: string) {
  return cluster.machines[node]!.commandsOfType('start-container').filter(
    ({ pod }) => pod.name === name,
  );
}

/** Which containers the machine was told to start, in this order. */
function startsOf(cluster: DiagnosisCluster, name: string): string[] {
  return ordersOf(cluster, name).map(({ container }) => container.name);
}

/** The container that was started last ends by itself. */
function end(cluster: DiagnosisCluster, name: string, exitCode: number): Promise<void> {
  return cluster.endContainer(node, ordersOf(cluster, name).at(-1)!.id, exitCode);
}

async function readPod(cluster: DiagnosisCluster, name: string) {
  const pod = await cluster.get<Stored<Pod>>(`${podsUrl}/${name}`);
  const { phase, conditions = [], containerStatuses = [] } = pod.status ?? {};
  const reason = conditions.find(({ type }) => type === 'Ready')?.reason;
  return { phase, ready: isReady(pod), reason, restarts: containerStatuses[0]?.restartCount };
}
