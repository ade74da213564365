import {
  type Container,
  type ContainerToKill,
  hashContainer,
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
  if (!run || run.state === 'Created') return { name, start: true };
  const { id } = run;
  if (run.state === 'Unknown') return { name, kill: { id, reason: 'Unknown' }, start: true };
  if (run.state === 'Exited') {
    const hasFailed = run.exitCode !== 0;
    return {
      name,
      start: restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && hasFailed),
    };
  }
  // The policy only covers containers that exit on their own. Here, the user wants a different one.
  if (run.specHash !== hashContainer(container))
    return { name, kill: { id, reason: 'SpecChanged' }, start: true };
  const start = restartPolicy !== 'Never';
  if (results('liveness', id) === 'failure')
    return { name, kill: { id, reason: 'LivenessProbe' }, start };
  if (results('startup', id) === 'failure')
    return { name, kill: { id, reason: 'StartupProbe' }, start };
  return { name, keep: true };
}

/** Returns the actions for a Pod that has no usable sandbox. */
function startAnew(pod: Pod, status: RuntimePodStatus): PodActions {
  const { containers, initContainers = [], restartPolicy = 'Always' } = pod.spec!;
  const [newest] = status.sandboxes;
  const attempt = newest ? newest.attempt + 1 : 0;
  if (restartPolicy === 'Never' && newest && status.containers.length > 0) return endPod(attempt);
  const left = containers.filter(
    (container) => restartPolicy !== 'OnFailure' || !hasSucceeded(findRun(status, container)),
  );
  if (left.length === 0) return endPod(attempt);
  const first = initContainers.length > 0 ? initContainers.slice(0, 1) : left;
  const start = first.map(({ name }) => name);
  return { killPod: true, createSandbox: true, attempt, kill: [], start };
}

/** Returns the number of init containers that are done. */
function countDone(pod: Pod, status: RuntimePodStatus, results: ProbeResults): number {
  const { containers, initContainers = [] } = pod.spec!;
  if (initContainers.length === 0) return 0;
  const hasBegun = containers.some((container) => {
    const state = findRun(status, container)?.state;
    return state === 'Created' || state === 'Running';
  });
  if (hasBegun) return initContainers.length;
  // Search from the end, because the runs of earlier init containers may have been removed.
  const last = initContainers.findLastIndex((container) => findRun(status, container));
  if (last < 0) return 0;
  const container = initContainers[last]!;
  return isDone(container, findRun(status, container)!, results) ? last + 1 : last;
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
  const sidecars = compareAll(initContainers.slice(0, done + 1).filter(isSidecar), 'Always');
  if (next) {
    const run = findRun(status, next);
    if (isSidecar(next) || run?.state === 'Running') return toActions(attempt, sidecars);
    if (restartPolicy === 'Never' && run && run.state !== 'Created') return endPod(attempt);
    return toActions(attempt, [...sidecars, ...compareAll([next], 'Always')]);
  }

  const changes = compareAll(containers, restartPolicy);
  // Sidecars don't keep a Pod alive.
  if (!changes.some(({ start, keep }) => start || keep)) return endPod(attempt);
  return toActions(attempt, [...sidecars, ...changes]);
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
