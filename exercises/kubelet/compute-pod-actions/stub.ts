import {
  type Container,
  type ContainerToKill,
  hashContainer,
  NotImplemented,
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
  const { name } = container;
  // TODO step 2, Killing (rules 5 to 7).
  // TODO step 1, Containers (rules 1 to 3).
  throw new NotImplemented('step 1: compare');
}

/** What to do about a Pod that has no usable sandbox. */
function startAnew(pod: Pod, status: RuntimePodStatus): PodActions {
  const { containers, initContainers = [], restartPolicy = 'Always' } = pod.spec!;
  // TODO step 3, Sandbox (rules 8 to 10).
  throw new NotImplemented('step 3: startAnew');
}

/** How many init containers have done their work. */
function countDone(pod: Pod, status: RuntimePodStatus, results: ProbeResults): number {
  const { containers, initContainers = [] } = pod.spec!;
  if (initContainers.length === 0) return 0;
  // TODO step 4, Init containers (rules 11 and 12).
  throw new NotImplemented('step 4: countDone');
}

/**
 * What has to be done next about this Pod. `status` is what the runtime tells. The arguments are not changed.
 *
 * Upstream: kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go, computePodActions.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/kuberuntime/kuberuntime_manager.go
 */
export function computePodActions(
  pod: Pod,
  status: RuntimePodStatus,
  results: ProbeResults,
): PodActions {
  const { containers, initContainers = [], restartPolicy = 'Always' } = pod.spec!;
  const compareAll = (list: readonly Container[], policy: string) =>
    list.map((container) => compare(container, findRun(status, container), policy, results));

  const sandbox = findUsableSandbox(pod, status);
  if (!sandbox) return startAnew(pod, status);
  const { attempt } = sandbox;

  const done = countDone(pod, status, results);
  const next = initContainers[done];
  // TODO step 5, Sidecars (rules 15 and 16).
  if (next) {
    // TODO step 4, Init containers (rules 13 and 14).
    throw new NotImplemented('step 4: computePodActions');
  }

  const changes = compareAll(containers, restartPolicy);
  // TODO step 1, Containers (rule 4).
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
