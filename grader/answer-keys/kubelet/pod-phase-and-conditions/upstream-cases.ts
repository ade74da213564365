import type { Scenario, StateShorthand } from './pods.ts';

/** A case's source in the Kubernetes repository: the file, the test, and our own description. */
export type Origin = readonly [file: string, test: string, description: string];

/** A Pod, the `ended` argument to `podPhase`, and the expected phase. */
export interface PhaseCase {
  readonly origin: Origin;
  readonly scenario: Scenario;
  readonly ended: boolean;
  readonly phase: string;
}

type Row = readonly [
  description: string,
  phase: string,
  main: Readonly<Record<string, StateShorthand>>,
  init?: StateShorthand,
  ended?: 'ended',
];

const file = 'pkg/kubelet/kubelet_pods_test.go';

/**
 * Converts the rows of one upstream test table to cases. `kind` selects the init container: none,
 * regular or sidecar.
 */
function casesFromTable(
  test: string,
  policy: Scenario['policy'],
  kind: 'none' | 'init' | 'side',
  rows: readonly Row[],
): PhaseCase[] {
  return rows.map(([description, phase, main, init = null, ended]) => ({
    ...{ origin: [file, test, description], phase, ended: ended !== undefined },
    scenario: {
      ...(policy && { policy }),
      main,
      ...(kind !== 'none' && { init: { [kind]: init } }),
    },
  }));
}

const noStatuses = { a: null, b: null } as const;
const allRunning = { a: 'runs', b: 'runs' } as const;
const allSucceeded = { a: 'ended 0', b: 'ended 0' } as const;
const allFailed = { a: 'ended 1', b: 'ended 1' } as const;
const oneRunning = { a: 'runs', b: null } as const;

export const phaseCases: readonly PhaseCase[] = [
  ...casesFromTable('TestPodPhaseWithRestartAlways', 'Always', 'none', [
    ['nothing yet', 'Pending', noStatuses],
    ['all run', 'Running', allRunning],
    ['all stopped', 'Running', allSucceeded],
    ['all succeeded in a terminal Pod', 'Succeeded', allSucceeded, null, 'ended'],
    ['all failed in a terminal Pod', 'Failed', allFailed, null, 'ended'],
    ['one runs, one stopped', 'Running', { a: 'runs', b: 'ended 0' }],
    ['one runs, one unknown', 'Pending', oneRunning],
    ['one runs, one waits', 'Pending', { a: 'runs', b: 'waits' }],
    ['one runs, one in a crash loop', 'Running', { a: 'runs', b: 'waits after 0' }],
  ]),
  ...casesFromTable('TestPodPhaseWithRestartNever', 'Never', 'none', [
    ['nothing yet', 'Pending', noStatuses],
    ['all run', 'Running', allRunning],
    ['all succeeded', 'Succeeded', allSucceeded],
    ['all failed', 'Failed', allFailed],
    ['one runs, one succeeded', 'Running', { a: 'runs', b: 'ended 0' }],
    ['one runs, one unknown', 'Pending', oneRunning],
    ['one runs, one waits', 'Pending', { a: 'runs', b: 'waits' }],
  ]),
  ...casesFromTable('TestPodPhaseWithRestartOnFailure', 'OnFailure', 'none', [
    ['nothing yet', 'Pending', noStatuses],
    ['all run', 'Running', allRunning],
    ['all succeeded', 'Succeeded', allSucceeded],
    ['all failed', 'Running', allFailed],
    ['one runs, one succeeded', 'Running', { a: 'runs', b: 'ended 0' }],
    ['one runs, one unknown', 'Pending', oneRunning],
    ['one runs, one waits', 'Pending', { a: 'runs', b: 'waits' }],
    ['one runs, one in a crash loop', 'Running', { a: 'runs', b: 'waits after 0' }],
  ]),
  ...casesFromTable('TestPodPhaseWithRestartNeverInitContainers', 'Never', 'init', [
    ['nothing yet', 'Pending', noStatuses],
    ['init runs', 'Pending', noStatuses, 'runs'],
    ['init failed', 'Failed', noStatuses, 'ended 1'],
    ['init waits after a success', 'Pending', noStatuses, 'waits after 0'],
    ['init waits after a failure', 'Failed', noStatuses, 'waits after 1'],
    ['init waits', 'Pending', noStatuses, 'waits'],
    ['init succeeded, all run', 'Running', allRunning, 'ended 0'],
  ]),
  ...casesFromTable('TestPodPhaseWithRestartNeverRestartableInitContainers', 'Never', 'side', [
    ['nothing yet', 'Pending', noStatuses],
    ['sidecar runs', 'Pending', noStatuses, 'runs'],
    ['sidecar stopped', 'Pending', noStatuses, 'ended 0'],
    ['sidecar waits after a success', 'Pending', noStatuses, 'waits after 0'],
    ['sidecar waits after a failure', 'Pending', noStatuses, 'waits after 1'],
    ['sidecar waits', 'Pending', noStatuses, 'waits'],
    ['sidecar started, one runs', 'Pending', oneRunning, 'runs, started'],
    ['sidecar started, all succeeded', 'Running', allSucceeded, 'runs, started'],
    ['sidecar runs, all succeeded', 'Running', allSucceeded, 'runs'],
    ['everything succeeded', 'Succeeded', allSucceeded, 'ended 0'],
    ['sidecar failed, all succeeded', 'Succeeded', allSucceeded, 'ended 1'],
    ['sidecar waits after a success, all succeeded', 'Succeeded', allSucceeded, 'waits after 0'],
    ['sidecar waits after a failure, all succeeded', 'Succeeded', allSucceeded, 'waits after 1'],
  ]),
  ...casesFromTable('TestPodPhaseWithRestartAlwaysRestartableInitContainers', 'Always', 'side', [
    ['sidecar waits after a success', 'Pending', noStatuses, 'waits after 0'],
    ['sidecar waits after a failure', 'Pending', noStatuses, 'waits after 1'],
    ['sidecar waits', 'Pending', noStatuses, 'waits'],
    ['sidecar started, one runs', 'Pending', oneRunning, 'runs, started'],
    ['sidecar started, all run', 'Running', allRunning, 'runs, started'],
    ['sidecar runs, all run', 'Running', allRunning, 'runs'],
    ['sidecar stopped, all run', 'Running', allRunning, 'ended 0'],
    ['sidecar in a crash loop, all run', 'Running', allRunning, 'waits after 0'],
    ['sidecar failed, all succeeded, ended', 'Succeeded', allSucceeded, 'ended 1', 'ended'],
    ['everything succeeded, ended', 'Succeeded', allSucceeded, 'ended 0', 'ended'],
  ]),
  ...(
    [
      ['all containers running at once', 'Pending', 'runs', 'runs'],
      ['stopped, while both init containers run', 'Pending', 'runs', 'ended 0'],
      ['stopped, while the sidecar runs', 'Running', 'ended 0', 'ended 0'],
      ['container and sidecar both running', 'Running', 'ended 0', 'runs'],
    ] as const
  ).map(
    ([description, phase, init, a]): PhaseCase => ({
      ...{ origin: [file, 'TestPodPhaseWithRestartAlwaysAndPodHasRun', description], phase },
      ...{
        ended: false,
        scenario: { policy: 'Always', init: { init, side: 'runs' }, main: { a } },
      },
    }),
  ),
];

/** A case for `nextStatus`, limited to the status fields that this exercise computes. */
export interface StatusCase {
  readonly origin: Origin;
  readonly scenario: Scenario;
  readonly ended: boolean;
  readonly phase: string;
  /** The expected status and reason by condition type (Initialized, Ready, ContainersReady). */
  readonly conditions: Readonly<Record<string, string>>;
}

const statusOrigin = (description: string): Origin => [
  file,
  'Test_generateAPIPodStatus',
  description,
];

export const statusCases: readonly StatusCase[] = [
  {
    ...{
      origin: statusOrigin('a succeeded Pod stays Succeeded'),
      ended: false,
      phase: 'Succeeded',
    },
    scenario: {
      policy: 'Always',
      phase: 'Succeeded',
      main: { a: 'waits after 1', b: 'waits after 1' },
    },
    conditions: {
      ...{ Initialized: 'True PodCompleted', Ready: 'False PodCompleted' },
      ContainersReady: 'False PodCompleted',
    },
  },
  {
    ...{
      origin: statusOrigin('a deleted Pod whose containers failed is Failed'),
      ended: true,
      phase: 'Failed',
    },
    scenario: { policy: 'Always', main: { a: 'waits after 1', b: 'waits after 1' } },
    conditions: { Ready: 'False PodFailed', ContainersReady: 'False PodFailed' },
  },
  {
    ...{
      origin: statusOrigin('a Running Pod can return to Pending'),
      ended: false,
      phase: 'Pending',
    },
    scenario: { policy: 'Always', phase: 'Running', main: { a: 'waits', b: 'waits' } },
    conditions: { Initialized: 'True' },
  },
];
