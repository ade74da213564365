import {
  type Clock,
  type Container,
  hashContainer,
  type Pod,
  type RuntimeContainer,
  type RuntimePodStatus,
  type RuntimeSandbox,
  type Stored,
} from 'course/kit';
import type { ContainerRuntime } from './container-runtime.ts';

/** What a container does once it is started. Without anything it runs until it is stopped, and then ends at once. */
export interface ContainerPlan {
  /** It ends by itself so many milliseconds after its start. */
  readonly endsAfterMs?: number;
  /** With what it ends by itself; 0 if absent. */
  readonly exitCode?: number;
  /** How many milliseconds it takes to end when it is told to. */
  readonly stopsAfterMs?: number;
  /** With what it ends then; 143 if absent, as a process that knows nothing of SIGTERM. */
  readonly stoppedExitCode?: number;
}

/** Says what a container will do; `restartCount` is 0 for its first run. */
export type ContainerPlans = (
  pod: Stored<Pod>,
  container: Container,
  restartCount: number,
) => ContainerPlan;

interface Run {
  readonly container: Omit<RuntimeContainer, 'state' | 'reason'> & { readonly startedAt: number };
  readonly stopsAfterMs: number;
  readonly stoppedExitCode: number;
  /** Known beforehand, so that nothing has to happen when its time comes. */
  end?: { readonly at: number; readonly exitCode: number };
}

/** One Pod; newest first. */
interface PodRecord {
  sandboxes: RuntimeSandbox[];
  runs: Run[];
}

/** What a process ends with when SIGTERM ends it, and when it has to be killed. */
const [terminated, killed] = [143, 137];

/**
 * The container runtime of one node, without containers: it keeps the books of what would run. What becomes of a container
 * follows from its plan and the clock. `exit` and `reboot` are for the world around.
 */
export class FakeRuntime implements ContainerRuntime {
  readonly #clock: Clock;
  readonly #plans: ContainerPlans;
  readonly #network: string;
  readonly #rooms = new Map<string, PodRecord>();
  #made = 0;
  #addresses = 0;

  /** Pods get the addresses `network`.1, .2 and so on. */
  constructor(clock: Clock, plans: ContainerPlans = () => ({}), network = '10.244.1') {
    this.#clock = clock;
    this.#plans = plans;
    this.#network = network;
  }

  /** The uids of all Pods of which it knows anything. */
  pods(): string[] {
    return [...this.#rooms.keys()];
  }

  /** What it tells of a Pod at this moment. */
  podStatus(uid: string): RuntimePodStatus {
    const { sandboxes, runs } = this.#room(uid);
    const now = this.#clock.now();
    return { sandboxes: [...sandboxes], containers: runs.map((run) => seenAt(run, now)) };
  }

  /** Makes a sandbox. Init containers that ran in the one before are forgotten, so that they run again. */
  runSandbox({ metadata, spec }: Stored<Pod>, attempt: number): RuntimeSandbox {
    const room = this.#room(metadata.uid);
    const inits = (spec?.initContainers ?? []).map(({ name }) => name);
    room.runs = room.runs.filter(({ container }) => !inits.includes(container.name));
    this.#made += 1;
    const ip = spec?.hostNetwork ? '' : `${this.#network}.${++this.#addresses}`;
    const sandbox: RuntimeSandbox = { id: `sandbox-${this.#made}`, attempt, state: 'Ready', ip };
    room.sandboxes.unshift(sandbox);
    this.#rooms.set(metadata.uid, room);
    return sandbox;
  }

  /** Starts a new run of a container; of those before it only the last is remembered. */
  startContainer(pod: Stored<Pod>, container: Container): RuntimeContainer {
    const room = this.#room(pod.metadata.uid);
    const before = room.runs.find((run) => run.container.name === container.name);
    const restartCount = before ? before.container.restartCount + 1 : 0;
    const now = this.#clock.now();
    this.#made += 1;
    const plan = this.#plans(pod, container, restartCount);
    const run: Run = {
      container: {
        id: `containerd://${container.name}-${this.#made}`,
        name: container.name,
        createdAt: now,
        startedAt: now,
        specHash: hashContainer(container),
        restartCount,
      },
      stopsAfterMs: plan.stopsAfterMs ?? 0,
      stoppedExitCode: plan.stoppedExitCode ?? terminated,
    };
    if (plan.endsAfterMs !== undefined)
      run.end = { at: now + plan.endsAfterMs, exitCode: plan.exitCode ?? 0 };
    const others = room.runs.filter((each) => each.container.name !== container.name);
    room.runs = [run, ...(before ? [before] : []), ...others];
    return seenAt(run, now);
  }

  /** Tells a container to end, and kills it when the grace period is over. Telling it again changes nothing. */
  stopContainer(id: string, gracePeriodSeconds: number): void {
    const run = this.#runs().find(({ container }) => container.id === id);
    if (!run) return;
    const graceMs = gracePeriodSeconds * 1000;
    const obeys = run.stopsAfterMs <= graceMs;
    const at = this.#clock.now() + Math.min(run.stopsAfterMs, graceMs);
    if (!run.end || at < run.end.at)
      run.end = { at, exitCode: obeys ? run.stoppedExitCode : killed };
  }

  /** Takes down the network of a Pod. What runs in it is stopped beforehand. */
  stopSandboxes(uid: string): void {
    const room = this.#room(uid);
    room.sandboxes = room.sandboxes.map((sandbox) => ({ ...sandbox, state: 'NotReady' }));
  }

  /** Forgets a Pod with all that runs in it. */
  removePod(uid: string): void {
    this.#rooms.delete(uid);
  }

  /** A container that runs ends by itself, now or a little later. */
  exit(uid: string, name: string, exitCode: number, afterMs = 0): void {
    const now = this.#clock.now();
    const run = this.#room(uid).runs.find(({ container }) => container.name === name);
    if (run && isRunning(run, now)) run.end = { at: now + afterMs, exitCode };
  }

  /** The machine starts anew: nothing of what was there runs any more. */
  reboot(): void {
    const now = this.#clock.now();
    for (const run of this.#runs())
      if (isRunning(run, now)) run.end = { at: now, exitCode: killed };
    for (const uid of this.pods()) this.stopSandboxes(uid);
  }

  #room(uid: string): PodRecord {
    return this.#rooms.get(uid) ?? { sandboxes: [], runs: [] };
  }

  #runs(): Run[] {
    return [...this.#rooms.values()].flatMap(({ runs }) => runs);
  }
}

function isRunning({ end }: Run, now: number): boolean {
  return !end || end.at > now;
}

function seenAt(run: Run, now: number): RuntimeContainer {
  const { container, end } = run;
  if (!end || isRunning(run, now)) return { ...container, state: 'Running', reason: '' };
  const { at: finishedAt, exitCode } = end;
  const reason = exitCode === 0 ? 'Completed' : 'Error';
  return { ...container, state: 'Exited', finishedAt, exitCode, reason };
}
