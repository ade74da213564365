import {
  type Container,
  hashContainer,
  type Pod,
  type ProbeResults,
  type RuntimeContainer,
  type RuntimePodStatus,
  type RuntimeSandbox,
} from 'course/kit';

/** What the runtime and the probes tell of one run of a container, by a word. */
export type Run = keyof typeof runs;

const runs = {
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

export const allRuns = Object.keys(runs) as Run[];

/** The runs of a container, newest first, or the only one. `null`: it has none. */
export type Runs = null | Run | readonly Run[];

const sandboxes = {
  ready: { state: 'Ready', ip: '10.0.0.7' },
  'not ready': { state: 'NotReady', ip: '10.0.0.7' },
  'ready, no ip': { state: 'Ready', ip: '' },
} as const satisfies Record<string, Partial<RuntimeSandbox>>;

export type Sandbox = keyof typeof sandboxes;

/** Containers by name; a name that begins with `side` is a sidecar where it stands under `init`. */
export interface Scene {
  readonly policy?: 'Always' | 'OnFailure' | 'Never' | undefined;
  readonly hostNetwork?: boolean;
  /** Newest first. One that is ready, unless said otherwise. */
  readonly sandboxes?: readonly Sandbox[];
  /** How many sandboxes there were before these, of which the runtime knows nothing any more. */
  readonly removed?: number;
  readonly init?: Readonly<Record<string, Runs>>;
  readonly main?: Readonly<Record<string, Runs>>;
}

/** The arguments of `computePodActions` for this scene. The newest run of `app` has the id `app-new`, older ones `app-1` and so on. */
export function argumentsOf(scene: Scene): [Pod, RuntimePodStatus, ProbeResults] {
  const { policy, hostNetwork, init = {}, main = {} } = scene;
  const inits = Object.entries(init).map(([name, known]) => containerOf(name, known, true));
  const pod: Pod = {
    metadata: { name: 'web', uid: 'web-uid' },
    spec: {
      ...(policy && { restartPolicy: policy }),
      ...(hostNetwork && { hostNetwork }),
      ...(inits.length > 0 && { initContainers: inits }),
      containers: Object.entries(main).map(([name, known]) => containerOf(name, known, false)),
    },
  };
  const all = Object.entries({ ...init, ...main }).flatMap(([name, known]) => {
    return listed(known).map((run, i) => [run, runOf(name, run, i)] as const);
  });
  const results: ProbeResults = (type, id) => {
    return resultOf(type, all.find(([, container]) => container.id === id)?.[0]);
  };
  return [
    pod,
    { sandboxes: sandboxesOf(scene), containers: all.map(([, container]) => container) },
    results,
  ];
}

function listed(known: Runs): readonly Run[] {
  if (known === null) return [];
  return typeof known === 'string' ? [known] : known;
}

function containerOf(name: string, known: Runs, init: boolean): Container {
  const isSidecar = init && name.startsWith('side');
  const probed = (!init || isSidecar) && listed(known).some((run) => /start/.test(run));
  return {
    name,
    image: `${name}:2`,
    ...(isSidecar && { restartPolicy: 'Always' }),
    ...(probed && { startupProbe: {} }),
  };
}

function runOf(name: string, run: Run, i: number): RuntimeContainer {
  const known = runs[run];
  const createdAt = 9000 - 1000 * i;
  return {
    id: i === 0 ? `${name}-new` : `${name}-${i}`,
    name,
    createdAt,
    ...(known.state !== 'Created' && { startedAt: createdAt + 100 }),
    ...(known.state === 'Exited' && { finishedAt: createdAt + 200 }),
    reason: '',
    restartCount: 0,
    specHash: hashContainer({ name, image: `${name}:2` }),
    ...known,
  };
}

/** The result of a probe, by the words in a run that tell it. The first that fits counts. */
const probeWords = [
  ['liveness', 'not alive', 'failure'],
  ['liveness', 'alive', 'success'],
  ['liveness', 'liveness unknown', 'unknown'],
  ['readiness', 'readiness failed', 'failure'],
  ['startup', 'startup failed', 'failure'],
  ['startup', 'still starting', 'unknown'],
  ['startup', 'started', 'success'],
] as const;

function resultOf(type: string, run = '') {
  return probeWords.find(([probe, words]) => probe === type && run.includes(words))?.[2];
}

function sandboxesOf({ sandboxes: known = ['ready'], removed = 0 }: Scene): RuntimeSandbox[] {
  return known.map((word, i) => {
    const attempt = removed + known.length - 1 - i;
    return { id: `sandbox-${attempt}`, attempt, ...sandboxes[word] };
  });
}

/** Whether the probes have something to tell in this scene. */
export function isProbed({ init = {}, main = {} }: Scene): boolean {
  const known = Object.values({ ...init, ...main }).flatMap(listed);
  return known.some((run) => /live|start|readiness/.test(run));
}

/** The scene in words, for a failed test. */
export function told(scene: Scene): string {
  const { policy, hostNetwork, sandboxes: known = ['ready'], init = {}, main = {} } = scene;
  const attempt = scene.removed ? ` (attempt ${scene.removed + known.length - 1})` : '';
  const sandbox = `${known.join('; before that: ') || 'none'}${attempt}`;
  const part = (title: string, containers: Readonly<Record<string, Runs>>) => {
    const list = Object.entries(containers).map(([name, one]) => {
      const kind = containers === init && name.startsWith('side') ? ' (a sidecar)' : '';
      return `${name}${kind} ${inWords(one)}`;
    });
    return list.length === 0 ? [] : [`${title}: ${list.join(', ')}`];
  };
  return [
    `restartPolicy ${policy ?? 'not set'}${hostNetwork ? ', hostNetwork' : ''}, sandbox: ${sandbox}`,
    ...part('initContainers', init),
    ...part('containers', main),
    ...(isProbed(scene) ? ['results looks up a run by its id, such as "app-new"'] : []),
  ].join('\n');
}

function inWords(known: Runs): string {
  const [newest = 'has no run', ...older] = listed(known);
  return [newest, ...older.map((run) => `(before that: ${run})`)].join(' ');
}
