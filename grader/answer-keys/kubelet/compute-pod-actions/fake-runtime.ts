import {
  type Container,
  hashContainer,
  type Pod,
  type PodActions,
  type ProbeResults,
  type RuntimeContainer,
  type RuntimePodStatus,
  type RuntimeSandbox,
} from 'course/kit';
import { quiet } from '#suite';

/**
 * A fake container runtime for a single Pod. It applies the kubelet's actions and simulates
 * failures. Each start of a container creates a new instance, called a run. Runs and Pod sandboxes
 * are stored newest first.
 */
export class FakeRuntime {
  readonly pod: Pod;
  #sandboxes: RuntimeSandbox[] = [];
  #containers: RuntimeContainer[] = [];
  readonly #hung = new Set<string>();
  #runCount = 0;
  /** A readable log of every action and failure. */
  readonly trace: string[] = [];
  /** Actions that the kubelet requested but shouldn't have. */
  readonly problems: string[] = [];

  constructor(pod: Pod) {
    this.pod = pod;
  }

  get status(): RuntimePodStatus {
    return { sandboxes: this.#sandboxes, containers: this.#containers };
  }

  readonly results: ProbeResults = quiet((type, id) =>
    type === 'liveness' && this.#hung.has(id) ? 'failure' : undefined,
  );

  /** Returns a container's newest run. */
  getNewestRun(name: string): RuntimeContainer | undefined {
    return this.#containers.find((run) => run.name === name);
  }

  /** Describes the state of a container's newest run. */
  describeState(name: string): string {
    const run = this.getNewestRun(name);
    if (!run) return 'has no run';
    const isOutdated = run.specHash !== hashContainer(this.#findContainer(name)!);
    return isOutdated ? `${run.state}, with an old image` : run.state;
  }

  #findContainer(name: string): Container | undefined {
    const { initContainers = [], containers } = this.pod.spec!;
    return [...initContainers, ...containers].find((each) => each.name === name);
  }

  /** Applies the kubelet's actions in the same order as SyncPod. */
  applyActions({ killPod, createSandbox, attempt, kill, start }: PodActions): void {
    if (killPod) this.#stopAll(137);
    else for (const { id } of kill) this.#stop(id, 137);
    if (createSandbox) {
      const initNames = (this.pod.spec?.initContainers ?? []).map(({ name }) => name);
      this.#containers = this.#containers.filter(({ name }) => !initNames.includes(name));
      const sandbox = {
        id: `sandbox-${attempt}`,
        attempt,
        state: 'Ready',
        ip: '10.0.0.7',
      } as const;
      this.#sandboxes = [sandbox, ...this.#sandboxes];
    }
    for (const name of start) this.#start(name);
    const steps = [
      ...(killPod ? ['kills the Pod'] : kill.map(({ id, reason }) => `kills ${id} (${reason})`)),
      ...(createSandbox ? [`creates sandbox ${attempt}`] : []),
      ...start.map((name) => `starts ${name}`),
    ];
    this.trace.push(`The kubelet ${steps.join(', ') || 'does nothing'}.`);
  }

  #start(name: string): void {
    const container = this.#findContainer(name);
    const previous = this.getNewestRun(name);
    if (!container) this.problems.push(`${name} was started, but the Pod has no such container`);
    if (previous?.state === 'Running' || previous?.state === 'Unknown')
      this.problems.push(`${name} was started while ${previous.id} may still be running`);
    if (!container) return;
    this.#runCount += 1;
    const run: RuntimeContainer = {
      id: `${name}-${this.#runCount}`,
      name,
      state: 'Running',
      createdAt: 0,
      startedAt: 0,
      reason: '',
      specHash: hashContainer(container),
      restartCount: previous ? previous.restartCount + 1 : 0,
    };
    this.#containers = [run, ...this.#containers];
  }

  /** Simulates a container exiting by itself. */
  exit(name: string, exitCode: number): void {
    const run = this.getNewestRun(name);
    if (run?.state !== 'Running') return;
    this.#stop(run.id, exitCode);
    this.trace.push(`${name} exits with ${exitCode}.`);
  }

  /** Simulates the runtime losing track of a container, whose state becomes Unknown. */
  loseTrackOf(name: string): void {
    const run = this.getNewestRun(name);
    if (run?.state !== 'Running') return;
    this.#updateRun(run.id, { state: 'Unknown' });
    this.trace.push(`The runtime loses track of ${name}.`);
  }

  /** Makes a container's liveness probe fail from now on. */
  hang(name: string): void {
    const run = this.getNewestRun(name);
    if (run?.state !== 'Running') return;
    this.#hung.add(run.id);
    this.trace.push(`${name} hangs.`);
  }

  changeImage(container: Container): void {
    container.image += '+';
    this.trace.push(`Someone changes the image of ${container.name}.`);
  }

  reboot(): void {
    this.#stopAll(255);
    this.trace.push('The node reboots.');
  }

  #stopAll(exitCode: number): void {
    this.#sandboxes = this.#sandboxes.map((sandbox) => ({ ...sandbox, state: 'NotReady', ip: '' }));
    for (const { id } of this.#containers) this.#stop(id, exitCode);
  }

  #stop(id: string, exitCode: number): void {
    const run = this.#containers.find((container) => container.id === id);
    if (run && run.state !== 'Exited')
      this.#updateRun(id, { state: 'Exited', exitCode, finishedAt: 0 });
  }

  #updateRun(id: string, change: Partial<RuntimeContainer>): void {
    this.#containers = this.#containers.map((run) => (run.id === id ? { ...run, ...change } : run));
  }
}
