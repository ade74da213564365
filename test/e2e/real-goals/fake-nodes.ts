import { setTimeout } from 'node:timers/promises';
import { apiResources, isPodReady, type Pod, type PodStatus, type Stored } from 'course/kit';
import type { GoalCluster } from '../../../cluster/goals/engine/goal-cluster.ts';
import { resourceUrl } from '../../../cluster/kubernetes/objects/resource-url.ts';

const nodeNames = ['node-1', 'node-2'];
const capacity = { cpu: '4', memory: '8Gi', pods: '110' };
const syncIntervalMs = 250;
const heartbeatIntervalMs = 5000;

/** Defines `course cluster stop kubelet NODE` for a shell script, by annotating the node. */
export const fakeCourseCommand =
  'course() { [ "$2 $3" = "stop kubelet" ] && kubectl annotate node "$4" kubelet=stopped; }';

/**
 * Stands in for the kubelets of a real control plane. No container runs: a Pod starts as soon as
 * it's scheduled, and every readiness probe succeeds after its initial delay.
 */
export class FakeNodes {
  #isRunning = true;
  #loop: Promise<void> | undefined;
  #lastHeartbeat = 0;

  constructor(
    private readonly cluster: GoalCluster,
    private readonly onPodStart: (pod: Stored<Pod>) => void,
  ) {}

  /** Registers new nodes, and resolves once the control plane lets Pods run on them. */
  async start(): Promise<void> {
    for (const name of nodeNames) {
      const labels = { 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux' };
      await this.cluster.delete('nodes', name);
      await this.cluster.create('nodes', { metadata: { name, labels }, status: { capacity } });
    }
    this.#loop = this.#run();
    await this.cluster.waitFor(async () =>
      (await this.cluster.list('nodes')).every(({ spec }) => !spec?.taints?.length),
    );
  }

  async stop(): Promise<void> {
    this.#isRunning = false;
    await this.#loop;
  }

  async #run(): Promise<void> {
    while (this.#isRunning) {
      const connected = (await this.cluster.list('nodes'))
        .filter(({ metadata }) => !metadata.annotations?.kubelet)
        .map(({ metadata }) => metadata.name);
      if (Date.now() - this.#lastHeartbeat > heartbeatIntervalMs)
        await this.#sendHeartbeats(connected);
      for (const pod of await this.cluster.listAt<Stored<Pod>>('/api/v1/pods')) {
        if (connected.includes(pod.spec?.nodeName ?? ''))
          await this.#syncPod(pod).catch(ignoreConflict);
      }
      await setTimeout(syncIntervalMs);
    }
  }

  async #sendHeartbeats(names: readonly string[]): Promise<void> {
    this.#lastHeartbeat = Date.now();
    const ready = { type: 'Ready', status: 'True', lastHeartbeatTime: new Date().toISOString() };
    const body = { status: { conditions: [ready] } };
    for (const name of names)
      await this.cluster.request({ method: 'PATCH', url: `/api/v1/nodes/${name}/status`, body });
  }

  async #syncPod(pod: Stored<Pod>): Promise<void> {
    const { name, namespace, uid, resourceVersion, deletionTimestamp } = pod.metadata;
    const url = resourceUrl(apiResources.pods, namespace!, name);
    const status = computeStatus(pod);
    const isNew = pod.status?.phase === 'Pending';
    if (deletionTimestamp) {
      const body = { gracePeriodSeconds: 0, preconditions: { uid } };
      await this.cluster.request({ method: 'DELETE', url, body });
    } else if (isNew || isPodReady({ status }) !== isPodReady(pod)) {
      const body = { metadata: { resourceVersion }, status };
      await this.cluster.request({ method: 'PATCH', url: `${url}/status`, body });
      if (isNew) this.onPodStart(pod);
    }
  }
}

function computeStatus({ spec, status }: Pod): PodStatus {
  const now = new Date().toISOString();
  const startTime = status?.startTime ?? now;
  const ageSeconds = (Date.now() - Date.parse(startTime)) / 1000;
  const containerStatuses = spec!.containers.map(({ name, image = '', readinessProbe }) => ({
    name,
    image,
    imageID: image,
    ready: ageSeconds >= (readinessProbe?.initialDelaySeconds ?? 0),
    restartCount: 0,
    state: { running: { startedAt: startTime } },
  }));
  const isReady = containerStatuses.every(({ ready }) => ready);
  return {
    phase: 'Running',
    startTime,
    containerStatuses,
    conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False', lastTransitionTime: now }],
  };
}

/** The Pod changed after it was listed, so the next round handles it. */
function ignoreConflict(error: Error): void {
  if (!error.message.startsWith('Operation cannot be fulfilled')) throw error;
}
