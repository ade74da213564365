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
  // The policy is about what ends by itself. Here, people want another container.
  if (run.specHash !== hashContainer(container))
    return { name, kill: { id, reason: 'SpecChanged' }, start: true };
  const start = restartPolicy !== 'Never';
  if (results('liveness', id) === 'failure')
    return { name, kill: { id, reason: 'LivenessProbe' }, start };
  if (results('startup', id) === 'failure')
    return { name, kill: { id, reason: 'StartupProbe' }, start };
  return { name, keep: true };
}

/** What to do about a Pod that has no usable sandbox. */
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

/** How many init containers have done their work. */
function countDone(pod: Pod, status: RuntimePodStatus, results: ProbeResults): number {
  const { containers, initContainers = [] } = pod.spec!;
  if (initContainers.length === 0) return 0;
  const hasBegun = containers.some((container) => {
    const state = findRun(status, container)?.state;
    return state === 'Created' || state === 'Running';
  });
  if (hasBegun) return initContainers.length;
  // Read from the back: what is left of those before it may have been removed.
  const last = initContainers.findLastIndex((container) => findRun(status, container));
  if (last < 0) return 0;
  const container = initContainers[last]!;
  return isDone(container, findRun(status, container)!, results) ? last + 1 : last;
}

/**
 * What has to be done next about this Pod. `status` is what the runtime tells. The arguments are not changed.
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
  // Sidecars do not keep a Pod alive.
  if (!changes.some(({ start, keep }) => start || keep)) return endPod(attempt);
  return toActions(attempt, [...sidecars, ...changes]);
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
