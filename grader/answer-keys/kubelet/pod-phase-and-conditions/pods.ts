import type { Container, ContainerState, ContainerStatus, Pod, PodCondition } from 'course/kit';

/**
 * Shorthand for a container's status. A number is an exit code, `after` refers to `lastState`,
 * `says nothing` is a status without a state, and `null` is no status at all.
 */
export type StateShorthand =
  | null
  | 'runs'
  | 'waits'
  | 'ended'
  | 'ended 0'
  | 'ended 1'
  | 'ended 137'
  | 'waits after 0'
  | 'waits after 1'
  | 'says nothing'
  | 'says nothing after 1'
  | 'runs, started'
  | 'ready';

export const allStates = [
  ...([
    'runs',
    'waits',
    'ended 0',
    'ended 1',
    'ended 137',
    'waits after 0',
    'waits after 1',
  ] as const),
  ...(['says nothing', 'says nothing after 1', null] as const),
];

/** Returns a terminated container state. */
export const terminatedWith = (exitCode: number): ContainerState => ({ terminated: { exitCode } });
const statusByShorthand: Record<Exclude<StateShorthand, null>, Partial<ContainerStatus>> = {
  runs: { state: { running: {} } },
  'runs, started': { state: { running: {} }, started: true },
  ready: { state: { running: {} }, started: true, ready: true },
  waits: { state: { waiting: {} } },
  // The scenario supplies the state through `app`.
  ended: {},
  'ended 0': { state: terminatedWith(0) },
  'ended 1': { state: terminatedWith(1) },
  'ended 137': { state: terminatedWith(137) },
  'waits after 0': { state: { waiting: {} }, lastState: terminatedWith(0) },
  'waits after 1': { state: { waiting: {} }, lastState: terminatedWith(1) },
  'says nothing': {},
  'says nothing after 1': { lastState: terminatedWith(1) },
};

/**
 * A compact description of a Pod. `init` and `main` map container names to states. An init
 * container whose name starts with `side` is a sidecar.
 */
export interface Scenario {
  readonly policy?: 'Always' | 'OnFailure' | 'Never';
  readonly init?: Readonly<Record<string, StateShorthand>>;
  readonly main?: Readonly<Record<string, StateShorthand>>;
  readonly gates?: readonly string[];
  readonly conditions?: readonly PodCondition[];
  readonly phase?: string;
  readonly isBeingDeleted?: boolean;
  /** Extra status fields for the container named `app`. */
  readonly app?: Partial<ContainerStatus>;
}

/**
 * Builds the Pod for a scenario. It has only the fields that the exercise reads, so that a failure
 * message can show it on one line.
 */
export function createPod(scenario: Scenario): Pod {
  const { policy, init = {}, main = { app: null }, gates, conditions, phase, app } = scenario;
  const inits = Object.keys(init).map((name): Container => {
    return { name, ...(name.startsWith('side') && { restartPolicy: 'Always' }) };
  });
  return {
    ...(scenario.isBeingDeleted && { metadata: { deletionTimestamp: '2025-01-01T00:00:30Z' } }),
    spec: {
      ...(policy && { restartPolicy: policy }),
      ...(inits.length > 0 && { initContainers: inits }),
      containers: Object.keys(main).map((name) => ({ name })),
      ...(gates && { readinessGates: gates.map((conditionType) => ({ conditionType })) }),
    },
    status: {
      ...(phase && { phase }),
      ...(conditions && { conditions: [...conditions] }),
      ...createStatusField('initContainerStatuses', init),
      ...createStatusField('containerStatuses', main, app),
    },
  };
}

function createStatusField(
  field: string,
  containers: Readonly<Record<string, StateShorthand>>,
  app: Scenario['app'] = {},
): object {
  const statuses = Object.entries(containers).flatMap(([name, state]) =>
    state === null
      ? []
      : [{ name, ready: false, ...statusByShorthand[state], ...(name === 'app' && app) }],
  );
  return statuses.length === 0 ? {} : { [field]: statuses };
}

/** Describes a scenario for a failure message. */
export function describeScenario(scenario: Scenario): string {
  const { policy = 'Always', init = {}, main = { app: null }, isBeingDeleted, app } = scenario;
  const describeContainers = (containers: Readonly<Record<string, StateShorthand>>) =>
    Object.entries(containers)
      .map(
        ([name, state]) =>
          `${name}${name.startsWith('side') ? ' (a sidecar)' : ''} ${describeState(state)}`,
      )
      .join(', ');
  const inits = describeContainers(init);
  return [
    `restartPolicy ${policy}`,
    inits && `init: ${inits}`,
    describeContainers(main),
    app && `the status of app has ${JSON.stringify(app)}`,
    isBeingDeleted && 'the Pod has a deletionTimestamp',
  ]
    .filter(Boolean)
    .join('; ');
}

/**
 * Spells out a shorthand state: `ended 1` becomes `terminated with exit code 1`, and
 * `waits after 1` becomes `waits after exit code 1`.
 */
function describeState(state: StateShorthand): string {
  if (state === null) return 'has no status';
  if (state === 'says nothing') return 'has a status without a state';
  if (state === 'says nothing after 1') return 'has no state, only a lastState with exit code 1';
  return state.replace('ended ', 'terminated with ').replace(/(?=\d)/, 'exit code ');
}
