import type { Container, Pod, ProbeResult, ProbeResults, ProbeType } from 'course/kit';
import type { ProbesPart } from '../kubelet-parts.ts';
import { NotAnsweredYet } from './probe-response.ts';

/** Runs a probe once. Throws if it couldn't be run, or NotAnsweredYet while it's still running. */
type RunProbe = (type: ProbeType, container: Container) => 'success' | 'failure';

type Worker = InstanceType<ProbesPart['ProbeWorker']>;

interface ScheduledProbe {
  readonly type: ProbeType;
  readonly container: Container;
  readonly worker: Worker;
  readonly periodMs: number;
  dueAt: number;
  /** When the probe in flight started. Undefined if there is none. */
  pendingSince?: number | undefined;
  /** The container's ID and `started` flag at the last tick, used to detect changes. */
  containerKey: string;
}

const probeFields = {
  startup: 'startupProbe',
  readiness: 'readinessProbe',
  liveness: 'livenessProbe',
} as const;

/** Runs each of a Pod's probe workers on its schedule, and stores their results. */
export class PodProbes {
  readonly #results = new Map<string, ProbeResult>();
  #scheduled: ScheduledProbe[];

  constructor({ spec }: Pod, { ProbeWorker, withDefaults }: ProbesPart) {
    const sidecars = (spec?.initContainers ?? []).filter((each) => each.restartPolicy === 'Always');
    this.#scheduled = [...sidecars, ...(spec?.containers ?? [])].flatMap((container) =>
      (['startup', 'readiness', 'liveness'] as const).flatMap((type) => {
        const probe = container[probeFields[type]];
        if (!probe) return [];
        const periodMs = withDefaults(probe).periodSeconds! * 1000;
        const worker = new ProbeWorker(type, container);
        return [{ type, container, worker, periodMs, dueAt: 0, containerKey: '' }];
      }),
    );
  }

  readonly results: ProbeResults = (type, containerID) =>
    this.#results.get(`${type} ${containerID}`);

  /** When the next probe is due, unless something changes first. */
  get dueAt(): number {
    return Math.min(...this.#scheduled.map(({ dueAt }) => dueAt));
  }

  /**
   * Runs the probes that are due. `pod` must have an up-to-date status. A container that is new or
   * has just started is probed immediately.
   */
  tick(pod: Pod, now: number, runProbe: RunProbe): void {
    this.#scheduled = this.#scheduled.filter((scheduled) => {
      const containerKey = getContainerKey(pod, scheduled.container.name);
      if (now < scheduled.dueAt && containerKey === scheduled.containerKey) return true;
      const { type, container, worker, periodMs, pendingSince = now } = scheduled;
      const attempt = new ProbeAttempt(() => runProbe(type, container));
      const keepGoing = worker.tick(pod, now, attempt.run);
      const { containerID, result } = worker;
      if (result) this.#results.set(`${type} ${containerID}`, result);
      // A startup probe that has succeeded doesn't run again until the container restarts.
      const hasStarted = type === 'startup' && result === 'success';
      scheduled.containerKey = containerKey;
      scheduled.pendingSince = attempt.isPending ? pendingSince : undefined;
      if (attempt.isPending) scheduled.dueAt = now;
      else scheduled.dueAt = hasStarted ? Number.POSITIVE_INFINITY : pendingSince + periodMs;
      return keepGoing;
    });
  }
}

/** One attempt to run a probe, which may take longer than a round. */
class ProbeAttempt {
  isPending = false;
  readonly #runProbe: () => 'success' | 'failure';

  constructor(runProbe: () => 'success' | 'failure') {
    this.#runProbe = runProbe;
  }

  readonly run = (): 'success' | 'failure' => {
    try {
      return this.#runProbe();
    } catch (error) {
      this.isPending = error instanceof NotAnsweredYet;
      throw error;
    }
  };
}

function getContainerKey({ status }: Pod, name: string): string {
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  const containerStatus = statuses.find((each) => each.name === name);
  return `${containerStatus?.containerID} ${containerStatus?.started}`;
}
