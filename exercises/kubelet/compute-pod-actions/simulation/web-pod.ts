import type { Container, Pod, ProbeType, Random } from 'course/kit';
import type { ContainerPlan } from '#small-cluster';

/** The containers, in startup order. */
export const containerNames = ['migrate', 'proxy', 'app'] as const;

/** The probe types, in display order. */
export const probeTypes = ['startup', 'liveness', 'readiness'] as const;
type ProbeOutcome = 'success' | 'failure';

/**
 * Returns the simulation's Pod, already bound to a node. The app container's probes use the
 * defaults: every 10 s, 3 failures.
 */
export function createWebPod(restartPolicy: 'Always' | 'Never'): Pod {
  const httpGet = (path: string) => ({ httpGet: { path, port: 80 } });
  return {
    metadata: { name: 'web' },
    spec: {
      nodeName: 'n1',
      restartPolicy,
      initContainers: [
        { name: 'migrate', image: 'migrate:1' },
        {
          name: 'proxy',
          image: 'proxy:1',
          restartPolicy: 'Always',
          startupProbe: { ...httpGet('/'), periodSeconds: 1, failureThreshold: 30 },
        },
      ],
      containers: [
        {
          name: 'app',
          image: 'app:1',
          livenessProbe: httpGet('/live'),
          readinessProbe: httpGet('/ready'),
        },
      ],
    },
  };
}

/**
 * Simulates the processes in the Pod's containers: when they exit, how they respond to probes, and
 * which faults they have.
 */
export class FakeProcesses {
  /** Whether app has a bad configuration, which makes it exit soon after starting. */
  isMisconfigured = false;
  /** Whether app is deadlocked. A restart fixes it. */
  isHung = false;
  /** Whether app's database is up. Without it, app is alive but not ready. */
  isDatabaseUp = true;
  readonly #random: Random;
  readonly #now: () => number;
  /** When each container finishes starting up, by name. */
  readonly #upAt = new Map<string, number>();
  readonly #probeResults = new Map<string, ProbeOutcome[]>();

  constructor(random: Random, now: () => number) {
    this.#random = random;
    this.#now = now;
  }

  /** Decides how a container that is starting will behave. */
  plan({ name }: Container): ContainerPlan {
    for (const type of probeTypes) this.#probeResults.delete(`${name} ${type}`);
    if (name === 'migrate') return { endsAfterMs: 1000 * (2 + this.#random.intn(3)) };
    this.#upAt.set(name, this.#now() + 1000 * (2 + this.#random.intn(2)));
    if (name !== 'app') return {};
    this.isHung = false;
    return this.isMisconfigured ? { endsAfterMs: 2000, exitCode: 1 } : { stopsAfterMs: 2000 };
  }

  /** Runs a probe against a container and records the result. */
  probe({ name }: Container, type: ProbeType): ProbeOutcome {
    const result: ProbeOutcome = this.#isHealthy(name, type) ? 'success' : 'failure';
    this.#probeResults.set(
      `${name} ${type}`,
      [...this.recentResults(name, type), result].slice(-4),
    );
    return result;
  }

  /** Returns the last few probe results of a container's current run. */
  recentResults(name: string, type: ProbeType): readonly ProbeOutcome[] {
    return this.#probeResults.get(`${name} ${type}`) ?? [];
  }

  #isHealthy(name: string, type: ProbeType): boolean {
    if (name === 'app' && this.isHung) return false;
    if (type === 'liveness') return true;
    const isUp = this.#now() >= (this.#upAt.get(name) ?? 0);
    return isUp && (name !== 'app' || this.isDatabaseUp);
  }
}
