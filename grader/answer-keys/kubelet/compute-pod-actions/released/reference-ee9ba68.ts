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
} from 'course/kit';

export function computePodActions(
  pod: Pod,
  status: RuntimePodStatus,
  results: ProbeResults,
): PodActions {
  const [sandbox] = status.sandboxes;
  if (!sandbox || !isUsable(pod, status)) {
    const attempt = sandbox ? sandbox.attempt + 1 : 0;
    const start = startAnew(pod, status, attempt);
    return { killPod: true, createSandbox: start.length > 0, attempt, kill: [], start };
  }
  const steps = nextSteps(pod, status, results);
  return {
    killPod: steps === 'over',
    createSandbox: false,
    attempt: sandbox.attempt,
    kill: steps === 'over' ? [] : steps.flatMap(({ kill }) => kill ?? []),
    start: steps === 'over' ? [] : steps.flatMap(({ name, start }) => (start ? name : [])),
  };
}

/** One ready sandbox, the newest one, with an address unless the Pod uses that of the node. */
function isUsable({ spec }: Pod, { sandboxes }: RuntimePodStatus): boolean {
  const [newest, ...others] = sandboxes;
  if (newest?.state !== 'Ready' || others.some(({ state }) => state === 'Ready')) return false;
  return newest.ip !== '' || spec!.hostNetwork === true;
}

/** What to start in a new sandbox. Nothing: the Pod has done its work, and needs none. */
function startAnew(pod: Pod, status: RuntimePodStatus, attempt: number): string[] {
  const policy = policyOf(pod);
  if (policy === 'Never' && attempt > 0 && status.containers.length > 0) return [];
  const left = pod.spec!.containers.filter(
    (container) => policy !== 'OnFailure' || !succeeded(runOf(status, container)),
  );
  const [first] = initsOf(pod);
  return (first && left.length > 0 ? [first] : left).map(({ name }) => name);
}

/** What to do about one container. */
interface Step {
  readonly name: string;
  readonly kill?: ContainerToKill;
  readonly start?: boolean;
  /** It runs, and may go on. */
  readonly keep?: boolean;
}

/** In the order of the spec. `over`: nothing is left to run, the whole Pod has to go. */
function nextSteps(pod: Pod, status: RuntimePodStatus, results: ProbeResults): Step[] | 'over' {
  const policy = policyOf(pod);
  const inits = initsOf(pod);
  const done = initialized(pod, status, results);
  const sidecars = inits
    .slice(0, done + 1)
    .filter(isSidecar)
    .map((sidecar) => stepFor(sidecar, runOf(status, sidecar), 'Always', results));

  const next = inits[done];
  if (!next) {
    const mains = pod.spec!.containers.map((container) =>
      stepFor(container, runOf(status, container), policy, results),
    );
    // Sidecars do not keep a Pod alive.
    return mains.some(({ start, keep }) => start || keep) ? [...sidecars, ...mains] : 'over';
  }
  const run = runOf(status, next);
  // While a plain init container works there is nothing to do but wait, whatever its spec says by now.
  if (isSidecar(next) || run?.state === 'Running') return sidecars;
  if (policy === 'Never' && run && run.state !== 'Created') return 'over';
  return [...sidecars, stepFor(next, run, 'Always', results)];
}

/**
 * How many init containers have done their work, so that it is the next one's turn.
 * The last one that the runtime knows tells it: those before it may have been removed since they ended.
 */
function initialized(pod: Pod, status: RuntimePodStatus, results: ProbeResults): number {
  const inits = initsOf(pod);
  const begun = pod.spec!.containers.some((container) => {
    const state = runOf(status, container)?.state;
    return state === 'Created' || state === 'Running';
  });
  if (begun) return inits.length;
  const current = inits.findLastIndex((container) => runOf(status, container));
  if (current < 0) return 0;
  return isDone(inits[current]!, runOf(status, inits[current]!)!, results) ? current + 1 : current;
}

/** A plain init container is done when it has ended well, a sidecar when it is up. */
function isDone(container: Container, run: RuntimeContainer, results: ProbeResults): boolean {
  if (!isSidecar(container)) return succeeded(run);
  if (run.state !== 'Running') return false;
  return !container.startupProbe || results('startup', run.id) === 'success';
}

function stepFor(
  container: Container,
  run: RuntimeContainer | undefined,
  policy: string,
  results: ProbeResults,
): Step {
  const { name } = container;
  const kill = (reason: KillReason, start: boolean) => {
    return { name, kill: { id: run!.id, reason }, start };
  };
  if (!run || run.state === 'Created') return { name, start: true };
  if (run.state === 'Unknown') return kill('Unknown', true);
  if (run.state === 'Exited')
    return { name, start: policy === 'Always' || (policy === 'OnFailure' && run.exitCode !== 0) };
  // The policy is about what fails by itself. Here somebody wants another container.
  if (run.specHash !== hashContainer(container)) return kill('SpecChanged', true);
  if (results('liveness', run.id) === 'failure') return kill('LivenessProbe', policy !== 'Never');
  if (results('startup', run.id) === 'failure') return kill('StartupProbe', policy !== 'Never');
  return { name, keep: true };
}

/** The newest run of a container; the older ones are history. */
function runOf({ containers }: RuntimePodStatus, { name }: Container) {
  return containers.find((run) => run.name === name);
}

function succeeded(run: RuntimeContainer | undefined): boolean {
  return run?.state === 'Exited' && run.exitCode === 0;
}

function policyOf({ spec }: Pod): string {
  return spec!.restartPolicy ?? 'Always';
}

function initsOf({ spec }: Pod): Container[] {
  return spec!.initContainers ?? [];
}

function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always';
}

const firstWait = 10_000;
const longestWait = 300_000;

export class CrashLoopBackOff {
  /** When a container was last let start again, and how long it waits after the next end. */
  readonly #restarts = new Map<string, { readonly at: number; readonly wait: number }>();

  tryStart(pod: Pod, container: Container, status: RuntimePodStatus, now: number): number {
    const ended = status.containers.find(
      ({ name, state }) => name === container.name && state === 'Exited',
    );
    if (!ended) return 0;
    const end = ended.finishedAt!;
    const key = [pod.metadata!.uid, container.name, hashContainer(container)].join('/');
    const last = this.#restarts.get(key);
    if (!last || end - last.at > 2 * longestWait) {
      this.#restarts.set(key, { at: now, wait: firstWait });
      return 0;
    }
    const left = end + last.wait - now;
    if (left > 0) return left;
    this.#restarts.set(key, { at: now, wait: Math.min(2 * last.wait, longestWait) });
    return 0;
  }
}
