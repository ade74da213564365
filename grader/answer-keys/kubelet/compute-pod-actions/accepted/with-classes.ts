import {
  type Container,
  type ContainerToKill,
  hashContainer,
  type KillReason,
  type Pod,
  type PodActions,
  type ProbeResults,
  type RuntimeContainer,
  type RuntimePodStatus,
  type RuntimeSandbox,
} from 'course/kit';

/** What the kubelet has to do about one container. `{ name }` alone: there is nothing to do, and the container has ended. */
interface Change {
  /** The container's name. */
  readonly name: string;
  /** Stop this run. */
  readonly kill?: ContainerToKill;
  /** Start the container, after `kill`. */
  readonly start?: boolean;
  /** The container runs, and goes on. */
  readonly keep?: boolean;
}

/** Compares what a container should be with its newest run. */
function compare(
  container: Container,
  run: RuntimeContainer | undefined,
  restartPolicy: string,
  results: ProbeResults,
): Change {
  const name = container.name;
  if (run === undefined || run.state === 'Created') {
    return ContainerChange.starting(name);
  }
  if (run.state === 'Unknown') {
    return ContainerChange.killing(run, 'Unknown', true);
  }
  if (run.state === 'Exited') {
    if (restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && !hasSucceeded(run))) {
      return ContainerChange.starting(name);
    }
    return ContainerChange.ended(name);
  }
  if (run.specHash !== hashContainer(container)) {
    return ContainerChange.killing(run, 'SpecChanged', true);
  }
  const liveness = results('liveness', run.id);
  const startup = results('startup', run.id);
  if (liveness === 'failure') {
    return ContainerChange.killing(run, 'LivenessProbe', restartPolicy !== 'Never');
  }
  if (startup === 'failure') {
    return ContainerChange.killing(run, 'StartupProbe', restartPolicy !== 'Never');
  }
  return ContainerChange.keeping(name);
}

/** What to do about a Pod that has no usable sandbox. */
function startAnew(pod: Pod, status: RuntimePodStatus): PodActions {
  const { containers, initContainers = [], restartPolicy = 'Always' } = pod.spec!;
  const attempt = status.sandboxes.length === 0 ? 0 : status.sandboxes[0]!.attempt + 1;
  if (restartPolicy === 'Never' && status.sandboxes.length > 0 && status.containers.length > 0) {
    return endPod(attempt);
  }
  const unfinished: string[] = [];
  for (const container of containers) {
    if (restartPolicy === 'OnFailure' && hasSucceeded(findRun(status, container))) {
      continue;
    }
    unfinished.push(container.name);
  }
  if (restartPolicy === 'OnFailure' && unfinished.length === 0) {
    return endPod(attempt);
  }
  if (initContainers.length > 0) {
    return new NewSandboxActions(attempt, [initContainers[0]!.name]);
  }
  return new NewSandboxActions(attempt, unfinished);
}

/** How many init containers have done their work. */
function countDone(pod: Pod, status: RuntimePodStatus, results: ProbeResults): number {
  const { containers, initContainers = [] } = pod.spec!;
  if (initContainers.length === 0) return 0;
  for (const container of containers) {
    const state = findRun(status, container)?.state;
    if (state === 'Created' || state === 'Running') {
      return initContainers.length;
    }
  }
  for (let i = initContainers.length - 1; i >= 0; i--) {
    const run = findRun(status, initContainers[i]!);
    if (run === undefined) {
      continue;
    }
    return isDone(initContainers[i]!, run, results) ? i + 1 : i;
  }
  return 0;
}

/**
 * What has to be done next about this Pod. `status` is what the runtime tells. The arguments are not changed.
 *
 * Settled by: kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go, computePodActions.
 */
export function computePodActions(
  pod: Pod,
  status: RuntimePodStatus,
  results: ProbeResults,
): PodActions {
  const { containers, initContainers = [], restartPolicy = 'Always' } = pod.spec!;
  const sandbox = findUsableSandbox(pod, status);
  if (!sandbox) return startAnew(pod, status);
  const { attempt } = sandbox;

  const done = countDone(pod, status, results);
  const changes: Change[] = [];
  for (let i = 0; i <= done && i < initContainers.length; i++) {
    const container = initContainers[i]!;
    if (isSidecar(container)) {
      changes.push(compare(container, findRun(status, container), 'Always', results));
    }
  }

  if (done < initContainers.length) {
    const next = initContainers[done]!;
    const run = findRun(status, next);
    if (isSidecar(next) || run?.state === 'Running') {
      return toActions(attempt, changes);
    }
    const hasFailed = run?.state === 'Exited' || run?.state === 'Unknown';
    if (hasFailed && restartPolicy === 'Never') {
      return endPod(attempt);
    }
    changes.push(compare(next, run, 'Always', results));
    return toActions(attempt, changes);
  }

  let isAlive = false;
  for (const container of containers) {
    const change = compare(container, findRun(status, container), restartPolicy, results);
    changes.push(change);
    if (change.start || change.keep) {
      isAlive = true;
    }
  }
  if (!isAlive) {
    return endPod(attempt);
  }
  return toActions(attempt, changes);
}

// Given: all that follows is finished.

/** The actions that make these changes. */
function toActions(attempt: number, changes: readonly Change[]): PodActions {
  const kill = changes.flatMap((change) => change.kill ?? []);
  const start = changes.filter((change) => change.start).map(({ name }) => name);
  return { killPod: false, createSandbox: false, attempt, kill, start };
}

/** The actions for a Pod that is over: stop all that is left of it, and start nothing. */
function endPod(attempt: number): PodActions {
  return { killPod: true, createSandbox: false, attempt, kill: [], start: [] };
}

/** The newest run of a container. The runtime also tells older ones. */
function findRun(status: RuntimePodStatus, { name }: Container): RuntimeContainer | undefined {
  return status.containers.find((run) => run.name === name);
}

/** The newest sandbox, if it is the only one that is ready, and has an address. With `hostNetwork`, it needs none. */
function findUsableSandbox({ spec }: Pod, status: RuntimePodStatus): RuntimeSandbox | undefined {
  const [newest, ...others] = status.sandboxes;
  if (newest?.state !== 'Ready' || others.some(({ state }) => state === 'Ready')) return undefined;
  return newest.ip !== '' || spec!.hostNetwork ? newest : undefined;
}

/** Has this run ended with the exit code 0? */
function hasSucceeded(run: RuntimeContainer | undefined): boolean {
  return run?.state === 'Exited' && run.exitCode === 0;
}

/** Is this init container a sidecar, which runs as long as the Pod does? */
function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always';
}

/** Has this init container done its work? A sidecar has as soon as it is up. Any other one must have succeeded. */
function isDone(container: Container, run: RuntimeContainer, results: ProbeResults): boolean {
  if (!isSidecar(container)) return hasSucceeded(run);
  if (run.state !== 'Running') return false;
  return !container.startupProbe || results('startup', run.id) === 'success';
}

// From the kit: it makes a container wait that ends again and again. The kubelet asks it before each start.
export { CrashLoopBackOff } from 'course/kit';

class KillOrder implements ContainerToKill {
  readonly containerName: string;
  readonly #id: string;
  readonly #reason: KillReason;

  constructor(run: RuntimeContainer, reason: KillReason) {
    this.containerName = run.name;
    this.#id = run.id;
    this.#reason = reason;
  }

  get id(): string {
    return this.#id;
  }

  get reason(): KillReason {
    return this.#reason;
  }
}

class ContainerChange implements Change {
  readonly name: string;
  readonly kill: ContainerToKill | undefined;
  readonly start: boolean;
  readonly keep: boolean;

  private constructor(
    name: string,
    kill: ContainerToKill | undefined,
    start: boolean,
    keep: boolean,
  ) {
    this.name = name;
    this.kill = kill;
    this.start = start;
    this.keep = keep;
  }

  static starting(name: string): Change {
    return new ContainerChange(name, undefined, true, false);
  }

  static keeping(name: string): Change {
    return new ContainerChange(name, undefined, false, true);
  }

  static ended(name: string): Change {
    return new ContainerChange(name, undefined, false, false);
  }

  static killing(run: RuntimeContainer, reason: KillReason, restart: boolean): Change {
    return new ContainerChange(run.name, new KillOrder(run, reason), restart, false);
  }
}

class NewSandboxActions implements PodActions {
  readonly killPod = true;
  readonly createSandbox = true;
  readonly attempt: number;
  readonly explanation = 'no usable sandbox';
  readonly #start: string[];

  constructor(attempt: number, start: readonly string[]) {
    this.attempt = attempt;
    this.#start = [...start];
  }

  get kill(): readonly ContainerToKill[] {
    return [];
  }

  get start(): readonly string[] {
    return [...this.#start];
  }
}
