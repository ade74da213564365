import {
  type Container,
  hashContainer,
  type Pod,
  type ProbeResults,
  type RuntimeContainer,
  type RuntimePodStatus,
  type RuntimeSandbox,
} from 'course/kit';

/**
 * A label for the state of one run (instance) of a container. `runStates` maps it to the runtime
 * state, and phrases in the label also set the probe results (`probePhrases`). A label that
 * contains `start` gives the container a startup probe.
 */
export type Run = keyof typeof runStates;

const runStates = {
  created: { state: 'Created' },
  running: { state: 'Running' },
  'exited 0': { state: 'Exited', exitCode: 0 },
  'exited 1': { state: 'Exited', exitCode: 1 },
  'exited 137': { state: 'Exited', exitCode: 137 },
  'exited 256': { state: 'Exited', exitCode: 256 },
  'exited -1': { state: 'Exited', exitCode: -1 },
  'exited 0 (image changed since)': { state: 'Exited', exitCode: 0, specHash: 'older' },
  'exited 0 (not alive before)': { state: 'Exited', exitCode: 0 },
  'created (image changed since)': { state: 'Created', specHash: 'older' },
  unknown: { state: 'Unknown' },
  'unknown (changed, not alive)': { state: 'Unknown', specHash: 'older' },
  'running (alive)': { state: 'Running' },
  'running (liveness unknown)': { state: 'Running' },
  'running (readiness failed)': { state: 'Running' },
  'running (changed)': { state: 'Running', specHash: 'older' },
  'running (changed, not alive)': { state: 'Running', specHash: 'older' },
  'running (not alive)': { state: 'Running' },
  'running (startup failed)': { state: 'Running' },
  'running (startup failed, not alive)': { state: 'Running' },
  'running (startup not tried yet)': { state: 'Running' },
  'running (still starting)': { state: 'Running' },
  'running (started)': { state: 'Running' },
} as const satisfies Record<string, Partial<RuntimeContainer>>;

export const allRuns = Object.keys(runStates) as Run[];

/** A container's only run, or all its runs with the newest first. `null` means that it has none. */
export type Runs = null | Run | readonly Run[];

const sandboxes = {
  ready: { state: 'Ready', ip: '10.0.0.7' },
  'not ready': { state: 'NotReady', ip: '10.0.0.7' },
  'ready, no ip': { state: 'Ready', ip: '' },
} as const satisfies Record<string, Partial<RuntimeSandbox>>;

export type Sandbox = keyof typeof sandboxes;

/**
 * A compact description of a Pod and its runtime state. `init` and `main` list containers by name,
 * and an init container whose name starts with `side` is a sidecar.
 */
export interface Scene {
  readonly policy?: 'Always' | 'OnFailure' | 'Never' | undefined;
  readonly hostNetwork?: boolean;
  /** Newest first. Defaults to a single ready sandbox. */
  readonly sandboxes?: readonly Sandbox[];
  /** The number of earlier sandboxes that the runtime has already removed. */
  readonly removed?: number;
  readonly init?: Readonly<Record<string, Runs>>;
  readonly main?: Readonly<Record<string, Runs>>;
}

/**
 * Builds the arguments of `computePodActions` for a scene. The newest run of `app` has the id
 * `app-new`, and older ones `app-1` and so on.
 */
export function buildArguments(scene: Scene): [Pod, RuntimePodStatus, ProbeResults] {
  const { policy, hostNetwork, init = {}, main = {} } = scene;
  const initContainers = Object.entries(init).map(([name, containerRuns]) =>
    buildContainer(name, containerRuns, true),
  );
  const pod: Pod = {
    metadata: { name: 'web', uid: 'web-uid' },
    spec: {
      ...(policy && { restartPolicy: policy }),
      ...(hostNetwork && { hostNetwork }),
      ...(initContainers.length > 0 && { initContainers }),
      containers: Object.entries(main).map(([name, containerRuns]) =>
        buildContainer(name, containerRuns, false),
      ),
    },
  };
  const labeledRuns = Object.entries({ ...init, ...main }).flatMap(([name, containerRuns]) => {
    return toRunList(containerRuns).map((run, i) => [run, buildRun(name, run, i)] as const);
  });
  const results: ProbeResults = (type, id) => {
    return getProbeResult(type, labeledRuns.find(([, container]) => container.id === id)?.[0]);
  };
  return [
    pod,
    { sandboxes: buildSandboxes(scene), containers: labeledRuns.map(([, container]) => container) },
    results,
  ];
}

function toRunList(containerRuns: Runs): readonly Run[] {
  if (containerRuns === null) return [];
  return typeof containerRuns === 'string' ? [containerRuns] : containerRuns;
}

function buildContainer(name: string, containerRuns: Runs, init: boolean): Container {
  const isSidecar = init && name.startsWith('side');
  const hasStartupProbe =
    (!init || isSidecar) && toRunList(containerRuns).some((run) => /start/.test(run));
  return {
    name,
    image: `${name}:2`,
    ...(isSidecar && { restartPolicy: 'Always' }),
    ...(hasStartupProbe && { startupProbe: {} }),
  };
}

function buildRun(name: string, run: Run, i: number): RuntimeContainer {
  const runState = runStates[run];
  const createdAt = 9000 - 1000 * i;
  return {
    id: i === 0 ? `${name}-new` : `${name}-${i}`,
    name,
    createdAt,
    ...(runState.state !== 'Created' && { startedAt: createdAt + 100 }),
    ...(runState.state === 'Exited' && { finishedAt: createdAt + 200 }),
    reason: '',
    restartCount: 0,
    specHash: hashContainer({ name, image: `${name}:2` }),
    ...runState,
  };
}

/**
 * Maps phrases in a run's label to probe results, as `[probe type, phrase, result]`. The first
 * match wins.
 */
const probePhrases = [
  ['liveness', 'not alive', 'failure'],
  ['liveness', 'alive', 'success'],
  ['liveness', 'liveness unknown', 'unknown'],
  ['readiness', 'readiness failed', 'failure'],
  ['startup', 'startup failed', 'failure'],
  ['startup', 'still starting', 'unknown'],
  ['startup', 'started', 'success'],
] as const;

function getProbeResult(type: string, run = '') {
  return probePhrases.find(([probe, phrase]) => probe === type && run.includes(phrase))?.[2];
}

function buildSandboxes({ sandboxes: labels = ['ready'], removed = 0 }: Scene): RuntimeSandbox[] {
  return labels.map((label, i) => {
    const attempt = removed + labels.length - 1 - i;
    return { id: `sandbox-${attempt}`, attempt, ...sandboxes[label] };
  });
}

/** Returns whether the scene involves any probes. */
export function hasProbes({ init = {}, main = {} }: Scene): boolean {
  const containerRuns = Object.values({ ...init, ...main }).flatMap(toRunList);
  return containerRuns.some((run) => /live|start|readiness/.test(run));
}

/** Describes a scene for a failure message. */
export function describeScene(scene: Scene): string {
  const { policy, hostNetwork, init = {}, main = {} } = scene;
  return [
    `The restartPolicy is ${policy ?? 'not set, which means Always'}.`,
    ...(hostNetwork ? ['The Pod uses hostNetwork.'] : []),
    ...(scene.sandboxes || scene.removed ? [describeSandboxes(scene)] : []),
    ...describeContainers('Init containers', init),
    ...describeContainers('Containers', main),
  ].join(' ');
}

function describeSandboxes(scene: Scene): string {
  const list = buildSandboxes(scene).map(
    ({ attempt, state, ip }) => `attempt ${attempt} is ${state}${ip ? '' : ' but has no IP'}`,
  );
  return list.length > 0 ? `Sandbox ${list.join(', ')}.` : 'There is no sandbox.';
}

function describeContainers(title: string, containers: Readonly<Record<string, Runs>>): string[] {
  const list = Object.entries(containers).map(([name, runs]) => {
    const [newest, ...older] = toRunList(runs).map(describeRun);
    const history = older.map((run) => `, and an older run ${run}`).join('');
    return `\`${name}\`${name.startsWith('side') ? ' (a sidecar)' : ''} ${newest ?? 'has no run'}${history}`;
  });
  return list.length > 0 ? [`${title}: ${list.join('; ')}.`] : [];
}

function describeRun(run: Run): string {
  const { state, exitCode, specHash }: Partial<RuntimeContainer> = runStates[run];
  const details = [
    ...(specHash ? ['outdated specHash'] : []),
    ...['liveness', 'readiness', 'startup'].flatMap((type) => {
      const result = getProbeResult(type, run);
      return result ? [`${type} result: ${result}`] : [];
    }),
    ...(run.includes('not tried') ? ['no startup result yet'] : []),
  ];
  const summary = state === 'Exited' ? `has Exited with ${exitCode}` : `is ${state}`;
  return details.length > 0 ? `${summary} (${details.join(', ')})` : summary;
}
