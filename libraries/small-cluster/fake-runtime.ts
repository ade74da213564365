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
import { type ContainerRuntime, minGraceSeconds } from '#kubernetes-logic';

/**
 * How a fake container behaves. By default, it runs until it's stopped and then exits immediately.
 */
export interface ContainerPlan {
  /** It exits on its own this many milliseconds after starting. */
  readonly endsAfterMs?: number;
  /** The exit code when it exits on its own. Defaults to 0. */
  readonly exitCode?: number;
  /** How many milliseconds it takes to exit after being asked to stop. */
  readonly stopsAfterMs?: number;
  /**
   * The exit code after being asked to stop. Defaults to 143, as for a process that doesn't handle
   * SIGTERM.
   */
  readonly stoppedExitCode?: number;
}

/** Decides how a container will behave. `restartCount` is 0 for its first run. */
export type ContainerPlans = (
  pod: Stored<Pod>,
  container: Container,
  restartCount: number,
) => ContainerPlan;

/** One execution of a container. Each restart is a new run. */
interface Run {
  readonly container: Omit<RuntimeContainer, 'state' | 'reason'> & { readonly startedAt: number };
  readonly stopsAfterMs: number;
  readonly stoppedExitCode: number;
  /** The exit is scheduled in advance, so no timer is needed. */
  end?: { readonly at: number; readonly exitCode: number };
}

/** A Pod's sandboxes and container runs, newest first. */
interface PodRecord {
  sandboxes: RuntimeSandbox[];
  runs: Run[];
}

// The exit codes of a process ended by SIGTERM and by SIGKILL.
const sigtermExitCode = 143;
const sigkillExitCode = 137;

/**
 * A container runtime that only records what would be running. Each container's state follows from
 * its plan and the clock. Tests and simulations use `exit` and `reboot` to inject failures.
 */
export class FakeRuntime implements ContainerRuntime {
  readonly #clock: Clock;
  readonly #plans: ContainerPlans;
  readonly #network: string;
  readonly #podRecords = new Map<string, PodRecord>();
  #lastId = 0;
  #addressCount = 0;

  /** Pods get the addresses `network`.1, `network`.2 and so on. */
  constructor(clock: Clock, plans: ContainerPlans = () => ({}), network = '10.244.1') {
    this.#clock = clock;
    this.#plans = plans;
    this.#network = network;
  }

  pods(): string[] {
    return [...this.#podRecords.keys()];
  }

  podStatus(uid: string): RuntimePodStatus {
    const { sandboxes, runs } = this.#getRecord(uid);
    const now = this.#clock.now();
    return { sandboxes: [...sandboxes], containers: runs.map((run) => statusAt(run, now)) };
  }

  /**
   * Creates a sandbox. Init containers from the previous sandbox are forgotten, so that they rerun.
   */
  runSandbox({ metadata, spec }: Stored<Pod>, attempt: number): RuntimeSandbox {
    const record = this.#getRecord(metadata.uid);
    const initNames = (spec?.initContainers ?? []).map(({ name }) => name);
    record.runs = record.runs.filter(({ container }) => !initNames.includes(container.name));
    this.#lastId += 1;
    const ip = spec?.hostNetwork ? '' : `${this.#network}.${++this.#addressCount}`;
    const sandbox: RuntimeSandbox = { id: `sandbox-${this.#lastId}`, attempt, state: 'Ready', ip };
    record.sandboxes.unshift(sandbox);
    this.#podRecords.set(metadata.uid, record);
    return sandbox;
  }

  /** Starts a new run of a container. Of its earlier runs, only the latest is kept. */
  startContainer(pod: Stored<Pod>, container: Container): RuntimeContainer {
    const record = this.#getRecord(pod.metadata.uid);
    const previous = record.runs.find((run) => run.container.name === container.name);
    const restartCount = previous ? previous.container.restartCount + 1 : 0;
    const now = this.#clock.now();
    this.#lastId += 1;
    const plan = this.#plans(pod, container, restartCount);
    const run: Run = {
      container: {
        id: `containerd://${container.name}-${this.#lastId}`,
        name: container.name,
        createdAt: now,
        startedAt: now,
        specHash: hashContainer(container),
        restartCount,
      },
      stopsAfterMs: plan.stopsAfterMs ?? 0,
      stoppedExitCode: plan.stoppedExitCode ?? sigtermExitCode,
    };
    if (plan.endsAfterMs !== undefined)
      run.end = { at: now + plan.endsAfterMs, exitCode: plan.exitCode ?? 0 };
    const others = record.runs.filter((each) => each.container.name !== container.name);
    record.runs = [run, ...(previous ? [previous] : []), ...others];
    return statusAt(run, now);
  }

  stopContainer(id: string, gracePeriodSeconds: number, after: readonly string[] = []): void {
    const run = this.#runs().find(({ container }) => container.id === id);
    if (!run) return;
    const now = this.#clock.now();
    const deadline = now + gracePeriodSeconds * 1000;
    const earlier = this.#runs().filter(({ container }) => after.includes(container.id));
    const turnAt = Math.max(now, ...earlier.map(({ end }) => end?.at ?? deadline));
    const signalAt = Math.min(turnAt, deadline);
    const graceMs = Math.max(deadline - signalAt, minGraceSeconds * 1000);
    const exitsInTime = run.stopsAfterMs <= graceMs;
    const at = signalAt + Math.min(run.stopsAfterMs, graceMs);
    if (!run.end || at < run.end.at)
      run.end = { at, exitCode: exitsInTime ? run.stoppedExitCode : sigkillExitCode };
  }

  stopSandboxes(uid: string): void {
    const record = this.#getRecord(uid);
    record.sandboxes = record.sandboxes.map((sandbox) => ({ ...sandbox, state: 'NotReady' }));
  }

  removePod(uid: string): void {
    this.#podRecords.delete(uid);
  }

  /** Makes a running container exit on its own, now or after `afterMs`. */
  exit(uid: string, name: string, exitCode: number, afterMs = 0): void {
    const now = this.#clock.now();
    const run = this.#getRecord(uid).runs.find(({ container }) => container.name === name);
    if (run && isRunning(run, now)) run.end = { at: now + afterMs, exitCode };
  }

  /** Simulates a node reboot, which kills every container and sandbox. */
  reboot(): void {
    const now = this.#clock.now();
    for (const run of this.#runs()) {
      if (isRunning(run, now)) run.end = { at: now, exitCode: sigkillExitCode };
    }
    for (const uid of this.pods()) this.stopSandboxes(uid);
  }

  #getRecord(uid: string): PodRecord {
    return this.#podRecords.get(uid) ?? { sandboxes: [], runs: [] };
  }

  #runs(): Run[] {
    return [...this.#podRecords.values()].flatMap(({ runs }) => runs);
  }
}

function isRunning({ end }: Run, now: number): boolean {
  return !end || end.at > now;
}

function statusAt(run: Run, now: number): RuntimeContainer {
  const { container, end } = run;
  if (!end || isRunning(run, now)) return { ...container, state: 'Running', reason: '' };
  const { at: finishedAt, exitCode } = end;
  const reason = exitCode === 0 ? 'Completed' : 'Error';
  return { ...container, state: 'Exited', finishedAt, exitCode, reason };
}
