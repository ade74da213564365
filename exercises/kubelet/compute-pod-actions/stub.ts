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

/** What to do with one container. `{ name }` alone means that it has exited and there's nothing to do. */
interface Change {
  /** The container's name. */
  readonly name: string;
  /** The run to stop. */
  readonly kill?: ContainerToKill;
  /** Start the container, after `kill`. */
  readonly start?: boolean;
  /** The container is running and should keep running. */
  readonly keep?: boolean;
}

/** Compares a container's spec with its newest run. */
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

/** Returns the actions for a Pod that has no usable sandbox. */
function startAnew(pod: Pod, status: RuntimePodStatus): PodActions {
  const { containers, initContainers = [], restartPolicy = 'Always' } = pod.spec!;
  // TODO step 3, Sandbox (rules 8 to 10).
  throw new NotImplemented('step 3: startAnew');
}

/** Returns the number of init containers that are done. */
function countDone(pod: Pod, status: RuntimePodStatus, results: ProbeResults): number {
  const { containers, initContainers = [] } = pod.spec!;
  if (initContainers.length === 0) return 0;
  // TODO step 4, Init containers (rules 11 and 12).
  throw new NotImplemented('step 4: countDone');
}

/**
 * Returns the next actions for this Pod. `status` is what the runtime reports. Doesn't modify its arguments.
 *
 * Upstream: kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go, computePodActions.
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

// Provided: everything below is already written.

/** Returns the actions that apply these changes. */
function toActions(attempt: number, changes: readonly Change[]): PodActions {
  const kill = changes.flatMap((change) => change.kill ?? []);
  const start = changes.filter((change) => change.start).map(({ name }) => name);
  return { killPod: false, createSandbox: false, attempt, kill, start };
}

/** Returns the actions for a finished Pod: stop whatever is left of it, and start nothing. */
function endPod(attempt: number): PodActions {
  return { killPod: true, createSandbox: false, attempt, kill: [], start: [] };
}

/** Returns a container's newest run. The runtime reports older ones too. */
function findRun(status: RuntimePodStatus, { name }: Container): RuntimeContainer | undefined {
  return status.containers.find((run) => run.name === name);
}

/** Returns the newest sandbox if it's the only ready one and has an IP address (not needed with `hostNetwork`). */
function findUsableSandbox({ spec }: Pod, status: RuntimePodStatus): RuntimeSandbox | undefined {
  const [newest, ...others] = status.sandboxes;
  if (newest?.state !== 'Ready' || others.some(({ state }) => state === 'Ready')) return undefined;
  return newest.ip !== '' || spec!.hostNetwork ? newest : undefined;
}

/** Whether this run exited with code 0. */
function hasSucceeded(run: RuntimeContainer | undefined): boolean {
  return run?.state === 'Exited' && run.exitCode === 0;
}

/** Whether this init container is a sidecar, which runs for as long as the Pod does. */
function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always';
}

/** Whether this init container is done. A sidecar is done as soon as it's up, and any other once it has succeeded. */
function isDone(container: Container, run: RuntimeContainer, results: ProbeResults): boolean {
  if (!isSidecar(container)) return hasSucceeded(run);
  if (run.state !== 'Running') return false;
  return !container.startupProbe || results('startup', run.id) === 'success';
}

// From the kit: delays the restart of a container that keeps exiting. The kubelet checks it before each start.
export { CrashLoopBackOff } from 'course/kit';
