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

/** The runtime of a node with one Pod: it does what it is told, and things happen to it. */
export class FakeRuntime {
  readonly pod: Pod;
  #sandboxes: RuntimeSandbox[] = [];
  #containers: RuntimeContainer[] = [];
  readonly #hung = new Set<string>();
  #made = 0;
  /** What was done and what happened, in sentences. */
  readonly story: string[] = [];
  /** What it was told to do and must not be. */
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

  /** The newest run of a container. */
  runOf(name: string): RuntimeContainer | undefined {
    return this.#containers.find((run) => run.name === name);
  }

  /** How the newest run of a container is, in words. */
  stateOf(name: string): string {
    const run = this.runOf(name);
    if (!run) return 'has no run';
    const isOld = run.specHash !== hashContainer(this.#find(name)!);
    return isOld ? `${run.state}, with an old image` : run.state;
  }

  #find(name: string): Container | undefined {
    const { initContainers = [], containers } = this.pod.spec!;
    return [...initContainers, ...containers].find((each) => each.name === name);
  }

  /** Does what the kubelet has decided, in the order of SyncPod. */
  carryOut({ killPod, createSandbox, attempt, kill, start }: PodActions): void {
    if (killPod) this.#stopAll(137);
    else for (const { id } of kill) this.#end(id, 137);
    if (createSandbox) {
      const inits = (this.pod.spec?.initContainers ?? []).map(({ name }) => name);
      this.#containers = this.#containers.filter(({ name }) => !inits.includes(name));
      const sandbox = {
        id: `sandbox-${attempt}`,
        attempt,
        state: 'Ready',
        ip: '10.0.0.7',
      } as const;
      this.#sandboxes = [sandbox, ...this.#sandboxes];
    }
    for (const name of start) this.#start(name);
    const what = [
      ...(killPod ? ['kills the Pod'] : kill.map(({ id, reason }) => `kills ${id} (${reason})`)),
      ...(createSandbox ? [`creates sandbox ${attempt}`] : []),
      ...start.map((name) => `starts ${name}`),
    ];
    this.story.push(`The kubelet ${what.join(', ') || 'does nothing'}.`);
  }

  #start(name: string): void {
    const container = this.#find(name);
    const before = this.runOf(name);
    if (!container) this.problems.push(`${name} was started, but the Pod has no such container`);
    if (before?.state === 'Running' || before?.state === 'Unknown')
      this.problems.push(`${name} was started while ${before.id} may still be running`);
    if (!container) return;
    this.#made += 1;
    const run: RuntimeContainer = {
      id: `${name}-${this.#made}`,
      name,
      state: 'Running',
      createdAt: 0,
      startedAt: 0,
      reason: '',
      specHash: hashContainer(container),
      restartCount: before ? before.restartCount + 1 : 0,
    };
    this.#containers = [run, ...this.#containers];
  }

  /** The container ends by itself. */
  exit(name: string, exitCode: number): void {
    const run = this.runOf(name);
    if (run?.state !== 'Running') return;
    this.#end(run.id, exitCode);
    this.story.push(`${name} exits with ${exitCode}.`);
  }

  /** The runtime does not know any more whether it runs. */
  lose(name: string): void {
    const run = this.runOf(name);
    if (run?.state !== 'Running') return;
    this.#change(run.id, { state: 'Unknown' });
    this.story.push(`The runtime loses track of ${name}.`);
  }

  /** Its liveness probe fails from now on. */
  hang(name: string): void {
    const run = this.runOf(name);
    if (run?.state !== 'Running') return;
    this.#hung.add(run.id);
    this.story.push(`${name} hangs.`);
  }

  changeImage(container: Container): void {
    container.image += '+';
    this.story.push(`Someone changes the image of ${container.name}.`);
  }

  reboot(): void {
    this.#stopAll(255);
    this.story.push('The node reboots.');
  }

  #stopAll(exitCode: number): void {
    this.#sandboxes = this.#sandboxes.map((sandbox) => ({ ...sandbox, state: 'NotReady', ip: '' }));
    for (const { id } of this.#containers) this.#end(id, exitCode);
  }

  #end(id: string, exitCode: number): void {
    const run = this.#containers.find((container) => container.id === id);
    if (run && run.state !== 'Exited')
      this.#change(id, { state: 'Exited', exitCode, finishedAt: 0 });
  }

  #change(id: string, change: Partial<RuntimeContainer>): void {
    this.#containers = this.#containers.map((run) => (run.id === id ? { ...run, ...change } : run));
  }
}
