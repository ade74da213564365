import type { ExpectedActions } from './actions.ts';
import type { Runs, Scene } from './pods.ts';

/** The Kubernetes file and test that a case comes from, and our own description of it. */
export type Origin = readonly [file: string, test: string, description: string];

/**
 * A Pod's state and the actions that the kubelet should take. The tables come from the main branch
 * between v1.32 and v1.33.
 */
export type ActionCase = readonly [description: string, scene: Scene, expected: ExpectedActions];

interface Table {
  readonly file: string;
  readonly test: string;
  readonly cases: readonly ActionCase[];
}

const managerTestFile = 'pkg/kubelet/kuberuntime/kuberuntime_manager_test.go';
const recreateSandbox = { killPod: true, createSandbox: true, attempt: 1 };
const killWithoutRecreating = { killPod: true, attempt: 1 };
const dead = ['not ready'] as const;
const deadTwice = ['not ready', 'not ready'] as const;

const allNames = ['foo1', 'foo2', 'foo3'];
const noRuns = { foo1: null, foo2: null, foo3: null };
/** Returns three containers that are running, unless overridden. */
const withContainers = (main: Readonly<Record<string, Runs>> = {}) => {
  return { main: { foo1: 'running', foo2: 'running', foo3: 'running', ...main } } as const;
};
const killAndRestart = (
  name: string,
  reason: 'LivenessProbe' | 'StartupProbe' | 'SpecChanged' | 'Unknown',
) => {
  return { kill: [{ id: `${name}-new`, reason }], start: [name] };
};
const allSucceeded = { foo1: 'exited 0', foo2: 'exited 0', foo3: 'exited 0' } as const;

const containerTable: Table = {
  file: managerTestFile,
  test: 'TestComputePodActions',
  cases: [
    ['all containers are running', withContainers(), {}],
    [
      'a new Pod',
      { sandboxes: [], main: noRuns },
      { ...recreateSandbox, attempt: 0, start: allNames },
    ],
    [
      'Always, one succeeded, one failed',
      { policy: 'Always', ...withContainers({ foo1: 'exited 0', foo2: 'exited 1' }) },
      { start: ['foo1', 'foo2'] },
    ],
    [
      'OnFailure, one succeeded, one failed',
      { policy: 'OnFailure', ...withContainers({ foo1: 'exited 0', foo2: 'exited 1' }) },
      { start: ['foo2'] },
    ],
    [
      'OnFailure, one succeeded, one created',
      { policy: 'OnFailure', ...withContainers({ foo1: 'exited 0', foo2: 'created' }) },
      { start: ['foo2'] },
    ],
    [
      'Never, one succeeded, one failed',
      { policy: 'Never', ...withContainers({ foo1: 'exited 0', foo2: 'exited 1' }) },
      {},
    ],
    [
      'the sandbox is dead, Always',
      { policy: 'Always', sandboxes: dead, ...withContainers() },
      { ...recreateSandbox, start: allNames },
    ],
    [
      'the sandbox is dead, OnFailure, one succeeded',
      { policy: 'OnFailure', sandboxes: dead, ...withContainers({ foo2: 'exited 0' }) },
      { ...recreateSandbox, start: ['foo1', 'foo3'] },
    ],
    [
      'the sandbox has no IP',
      { sandboxes: ['ready, no ip'], ...withContainers() },
      { ...recreateSandbox, start: allNames },
    ],
    [
      'the spec changed',
      { policy: 'Always', ...withContainers({ foo2: 'running (changed)' }) },
      killAndRestart('foo2', 'SpecChanged'),
    ],
    [
      'liveness failed',
      { policy: 'Always', ...withContainers({ foo2: 'running (not alive)' }) },
      killAndRestart('foo2', 'LivenessProbe'),
    ],
    [
      'startup failed',
      { policy: 'Always', ...withContainers({ foo2: 'running (startup failed)' }) },
      killAndRestart('foo2', 'StartupProbe'),
    ],
    [
      'the second sandbox is dead, Never, all exited',
      { policy: 'Never', sandboxes: deadTwice, main: allSucceeded },
      { ...killWithoutRecreating, attempt: 2 },
    ],
    [
      'the second sandbox is dead, OnFailure, all succeeded',
      { policy: 'OnFailure', sandboxes: deadTwice, main: allSucceeded },
      { ...killWithoutRecreating, attempt: 2 },
    ],
    [
      'three dead sandboxes, Never, no container was ever created',
      { policy: 'Never', sandboxes: [...deadTwice, 'not ready'], main: noRuns },
      { ...recreateSandbox, attempt: 3, start: allNames },
    ],
    [
      'one in an unknown state, Never',
      { policy: 'Never', ...withContainers({ foo2: 'unknown' }) },
      killAndRestart('foo2', 'Unknown'),
    ],
    [
      'one created and not started, Never',
      { policy: 'Never', ...withContainers({ foo2: 'created' }) },
      { start: ['foo2'] },
    ],
  ],
};

/**
 * Returns three init containers that have succeeded, unless overridden. No regular container has
 * run.
 */
const withInitContainers = (init: Readonly<Record<string, Runs>> = {}) => {
  return {
    init: { init1: 'exited 0', init2: 'exited 0', init3: 'exited 0', ...init },
    main: noRuns,
  } as const;
};
const noInits = { init: { init1: null, init2: null, init3: null }, main: noRuns };

const initTable: Table = {
  file: managerTestFile,
  test: 'TestComputePodActionsWithInitContainers',
  cases: [
    ['all have succeeded', withInitContainers(), { start: allNames }],
    ['none has started', noInits, { start: ['init1'] }],
    [
      'the last one is running',
      { policy: 'Always', ...withInitContainers({ init3: 'running' }) },
      {},
    ],
    [
      'the sandbox is dead',
      { policy: 'Always', sandboxes: dead, ...withInitContainers() },
      { ...recreateSandbox, start: ['init1'] },
    ],
    [
      'the last one failed, Always',
      { policy: 'Always', ...withInitContainers({ init3: 'exited 1' }) },
      { start: ['init3'] },
    ],
    [
      'the last one failed, OnFailure',
      { policy: 'OnFailure', ...withInitContainers({ init3: 'exited 1' }) },
      { start: ['init3'] },
    ],
    [
      'the last one failed, Never',
      { policy: 'Never', ...withInitContainers({ init3: 'exited 1' }) },
      { killPod: true },
    ],
    [
      'unknown state, Always',
      { policy: 'Always', ...withInitContainers({ init3: 'unknown' }) },
      killAndRestart('init3', 'Unknown'),
    ],
    [
      'unknown state, OnFailure',
      { policy: 'OnFailure', ...withInitContainers({ init3: 'unknown' }) },
      killAndRestart('init3', 'Unknown'),
    ],
    [
      'unknown state, Never',
      { policy: 'Never', ...withInitContainers({ init3: 'unknown' }) },
      { killPod: true },
    ],
    [
      'the sandbox is dead, Never',
      { policy: 'Never', sandboxes: dead, ...withInitContainers() },
      killWithoutRecreating,
    ],
    [
      'the sandbox is dead, Never, nothing seen',
      { policy: 'Never', sandboxes: dead, ...noInits },
      { ...recreateSandbox, start: ['init1'] },
    ],
    [
      'the sandbox is dead, OnFailure, the last one failed',
      { policy: 'OnFailure', sandboxes: dead, ...withInitContainers({ init3: 'exited 1' }) },
      { ...recreateSandbox, start: ['init1'] },
    ],
    [
      'only the last one is known, and is running',
      { policy: 'Always', ...withInitContainers({ init1: null, init2: null, init3: 'running' }) },
      {},
    ],
    [
      'the last one created and not started',
      { policy: 'Always', ...withInitContainers({ init3: 'created' }) },
      { start: ['init3'] },
    ],
  ],
};

/**
 * Returns three running sidecars, unless overridden. The last two have passed a startup probe, and
 * by default no regular container has run.
 */
const withSidecars = (
  init: Readonly<Record<string, Runs>> = {},
  main: Readonly<Record<string, Runs>> = noRuns,
) => {
  const up = { side1: 'running', side2: 'running (started)', side3: 'running (started)' } as const;
  return { init: { ...up, ...init }, main };
};
const noSidecars = withSidecars({ side1: null, side2: null, side3: null });

const sidecarTable: Table = {
  file: managerTestFile,
  test: 'TestComputePodActionsWithRestartableInitContainers',
  cases: [
    ['all are up', withSidecars(), { start: allNames }],
    ['none has started', noSidecars, { start: ['side1'] }],
    [
      'the last one created and not started',
      { policy: 'Always', ...withSidecars({ side3: 'created' }) },
      { start: ['side3'] },
    ],
    [
      'the first one is up',
      { policy: 'Always', ...withSidecars({ side2: null, side3: null }) },
      { start: ['side2'] },
    ],
    [
      'the second one is up',
      { policy: 'Always', ...withSidecars({ side3: null }) },
      { start: ['side3'] },
    ],
    [
      'liveness of the last one failed',
      { policy: 'Always', ...withSidecars({ side3: 'running (not alive)' }) },
      { ...killAndRestart('side3', 'LivenessProbe'), start: ['side3', ...allNames] },
    ],
    [
      'the startup probe is pending',
      { policy: 'Always', ...withSidecars({ side2: 'running (still starting)', side3: null }) },
      {},
    ],
    [
      'startup of the last one failed',
      { policy: 'Always', ...withSidecars({ side3: 'running (startup failed)' }) },
      killAndRestart('side3', 'StartupProbe'),
    ],
    [
      'the spec of the last one changed',
      { policy: 'Always', ...withSidecars({ side3: 'running (changed)' }) },
      { ...killAndRestart('side3', 'SpecChanged'), start: ['side3', ...allNames] },
    ],
    [
      'the first and the last one exited',
      { policy: 'Always', ...withSidecars({ side1: 'exited 0', side3: 'exited 0' }) },
      { start: ['side1', 'side3'] },
    ],
    [
      'the first one exited',
      { policy: 'Always', ...withSidecars({ side1: 'exited 0' }) },
      { start: ['side1', ...allNames] },
    ],
    [
      'the sandbox is dead, Never, the last one failed',
      { policy: 'Never', sandboxes: dead, ...withSidecars({ side3: 'exited 1' }) },
      killWithoutRecreating,
    ],
    [
      'the sandbox is dead, Never, nothing seen',
      { policy: 'Never', sandboxes: dead, ...noSidecars },
      { ...recreateSandbox, start: ['side1'] },
    ],
    [
      'the sandbox is dead, OnFailure, the last one failed',
      { policy: 'OnFailure', sandboxes: dead, ...withSidecars({ side3: 'exited 1' }) },
      { ...recreateSandbox, start: ['side1'] },
    ],
    [
      'the sandbox is dead, Always, the last one failed',
      { policy: 'Always', sandboxes: dead, ...withSidecars({ side3: 'exited 1' }) },
      { ...recreateSandbox, start: ['side1'] },
    ],
    [
      'the last one failed, Never',
      { policy: 'Never', ...withSidecars({ side3: 'exited 1' }) },
      { start: ['side3'] },
    ],
    [
      'the last one in an unknown state, Never',
      { policy: 'Never', ...withSidecars({ side3: 'unknown' }) },
      killAndRestart('side3', 'Unknown'),
    ],
    [
      'the last one failed, all containers are running, Never',
      { policy: 'Never', ...withSidecars({ side3: 'exited 1' }, withContainers().main) },
      { start: ['side3'] },
    ],
    [
      'all containers have succeeded, Never',
      { policy: 'Never', ...withSidecars({}, allSucceeded) },
      { killPod: true },
    ],
    [
      'only the last one is known',
      { policy: 'Always', ...withSidecars({ side1: null, side2: null }) },
      { start: ['side1', 'side2', ...allNames] },
    ],
  ],
};

const sandboxTable: Table = {
  file: 'pkg/kubelet/kuberuntime/util/util_test.go',
  test: 'TestPodSandboxChanged',
  cases: [
    ['none', { sandboxes: [], main: noRuns }, { ...recreateSandbox, attempt: 0, start: allNames }],
    [
      'two are ready',
      { sandboxes: ['ready', 'ready'], main: noRuns },
      { ...recreateSandbox, attempt: 2, start: allNames },
    ],
    [
      'two, none is ready',
      { sandboxes: deadTwice, main: noRuns },
      { ...recreateSandbox, attempt: 2, start: allNames },
    ],
    [
      'ready without an IP',
      { sandboxes: ['ready, no ip'], main: noRuns },
      { ...recreateSandbox, start: allNames },
    ],
    ['ready with an IP', { sandboxes: ['ready'], main: noRuns }, { start: allNames }],
  ],
};

const history = {
  'no-history': null,
  alive: ['running', 'exited 1'],
  succeed: 'exited 0',
  failed: ['exited 1', 'exited 1'],
  unknown: 'unknown',
} as const;
const { kill } = killAndRestart('unknown', 'Unknown');

const restartTable: Table = {
  file: 'pkg/kubelet/container/helpers_test.go',
  test: 'TestShouldContainerBeRestarted',
  cases: [
    ['Never', { policy: 'Never', main: history }, { kill, start: ['no-history', 'unknown'] }],
    [
      'OnFailure',
      { policy: 'OnFailure', main: history },
      { kill, start: ['no-history', 'failed', 'unknown'] },
    ],
    [
      'Always',
      { policy: 'Always', main: history },
      { kill, start: ['no-history', 'succeed', 'failed', 'unknown'] },
    ],
  ],
};

export const tables: readonly Table[] = [
  ...[containerTable, initTable, sidecarTable, sandboxTable, restartTable],
];

/**
 * How long a container runs each time, and how long it must wait after each exit, in multiples of
 * the initial backoff.
 */
export interface BackOffCase {
  readonly origin: Origin;
  readonly runs: readonly number[];
  readonly waits: readonly number[];
}

const backOffTestFile = 'staging/src/k8s.io/client-go/util/flowcontrol/backoff_test.go';
const doubling = [0, 1, 2, 4, 8, 16, 30, 30];
const shortRuns = doubling.map(() => 1);

/**
 * Upstream's tests with the kubelet's settings, in which the maximum backoff is 30 times the
 * initial one.
 */
export const backOffCases: readonly BackOffCase[] = [
  {
    origin: [backOffTestFile, 'TestSlowBackoff', 'doubles up to the maximum'],
    runs: shortRuns,
    waits: doubling,
  },
  {
    origin: [
      backOffTestFile,
      'TestBackoffHighWaterMark',
      'stays at the maximum after a run slightly longer than it',
    ],
    runs: [...shortRuns, 31],
    waits: [...doubling, 30],
  },
  {
    origin: [
      backOffTestFile,
      'TestBackoffReset',
      'resets after a run longer than twice the maximum',
    ],
    runs: [...shortRuns, 61],
    waits: [...doubling, 0],
  },
];
