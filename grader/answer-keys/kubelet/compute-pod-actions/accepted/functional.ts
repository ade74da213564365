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
  const idle = Object.freeze({ name, kill: undefined, start: undefined, keep: undefined });
  if (!run || run.state === 'Created') return { ...idle, start: true };
  if (run.state === 'Exited')
    return {
      ...idle,
      start: restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && !hasSucceeded(run)),
    };
  const mayRestart = restartPolicy !== 'Never';
  const verdict = (
    [
      { reason: 'Unknown', applies: run.state === 'Unknown', restart: true },
      { reason: 'SpecChanged', applies: run.specHash !== hashContainer(container), restart: true },
      {
        reason: 'LivenessProbe',
        applies: results('liveness', run.id) === 'failure',
        restart: mayRestart,
      },
      {
        reason: 'StartupProbe',
        applies: results('startup', run.id) === 'failure',
        restart: mayRestart,
      },
    ] as const
  ).find(({ applies }) => applies);
  return verdict
    ? { ...idle, kill: Object.freeze({ ...verdict, id: run.id }), start: verdict.restart }
    : { ...idle, keep: true };
}

/** What to do about a Pod that has no usable sandbox. */
function startAnew(pod: Pod, status: RuntimePodStatus): PodActions {
  const { containers, initContainers = [], restartPolicy = 'Always' } = pod.spec!;
  const attempt = (status.sandboxes[0]?.attempt ?? -1) + 1;
  const open = containers.filter(
    (each) => restartPolicy !== 'OnFailure' || !hasSucceeded(findRun(status, each)),
  );
  const hasBegun = status.sandboxes.length > 0 && status.containers.length > 0;
  if (open.length === 0 || (restartPolicy === 'Never' && hasBegun)) return endPod(attempt);
  const start = (initContainers.length > 0 ? initContainers.slice(0, 1) : open).map(
    ({ name }) => name,
  );
  return Object.freeze({ ...endPod(attempt), createSandbox: true, start: Object.freeze(start) });
}

/** How many init containers have done their work. */
function countDone(pod: Pod, status: RuntimePodStatus, results: ProbeResults): number {
  const { containers, initContainers = [] } = pod.spec!;
  if (initContainers.length === 0) return 0;
  if (
    containers.some((each) => ['Created', 'Running'].includes(findRun(status, each)?.state ?? ''))
  )
    return initContainers.length;
  return initContainers.reduce((done, each, index) => {
    const run = findRun(status, each);
    return run ? index + Number(isDone(each, run, results)) : done;
  }, 0);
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
  const compareAll = (list: readonly Container[], policy: string) =>
    list.map((container) => compare(container, findRun(status, container), policy, results));

  const sandbox = findUsableSandbox(pod, status);
  if (!sandbox) return startAnew(pod, status);
  const { attempt } = sandbox;

  const done = countDone(pod, status, results);
  const next = initContainers[done];
  const sidecars = compareAll(initContainers.slice(0, done + 1).filter(isSidecar), 'Always');
  if (next) {
    if (isSidecar(next)) return toActions(attempt, sidecars);
    const run = findRun(status, next);
    if (run?.state === 'Running') return toActions(attempt, sidecars);
    const hasFailed = run?.state === 'Exited' || run?.state === 'Unknown';
    if (hasFailed && restartPolicy === 'Never') return endPod(attempt);
    return toActions(attempt, [...sidecars, ...compareAll([next], 'Always')]);
  }

  const changes = compareAll(containers, restartPolicy);
  const isAlive = changes.some(({ start, keep }) => start || keep);
  return Object.freeze(isAlive ? toActions(attempt, [...sidecars, ...changes]) : endPod(attempt));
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
