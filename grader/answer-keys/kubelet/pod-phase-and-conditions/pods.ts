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
  const { policy, init = {}, main = { app: null }, phase, isBeingDeleted, app } = scenario;
  return [
    `The restartPolicy is ${policy ?? 'not set, which means Always'}.`,
    ...Object.entries(init).map(([name, state]) =>
      name.startsWith('side')
        ? `Sidecar ${name} ${describeState(state)}${state === 'runs' ? ' (started: not set)' : ''}.`
        : `Init container ${name} ${describeState(state)}.`,
    ),
    ...[...new Set(Object.values(main))].map((state) => {
      const names = Object.keys(main).filter((name) => main[name] === state);
      return `${names.length > 1 ? 'Each of the containers' : 'Container'} ${names.join(', ')} ${describeState(state)}.`;
    }),
    app && `The status of app has ${JSON.stringify(app)}.`,
    phase && `The Pod's previous phase is ${phase}.`,
    isBeingDeleted && 'The Pod has a deletionTimestamp.',
  ]
    .filter(Boolean)
    .join(' ');
}

const stateDescriptions: Record<Exclude<StateShorthand, null>, string> = {
  runs: 'is running',
  'runs, started': 'is running (started: true)',
  ready: 'is running and ready',
  waits: 'is waiting and has no lastState',
  ended: 'has exited',
  'ended 0': 'has exited with 0',
  'ended 1': 'has exited with 1',
  'ended 137': 'has exited with 137',
  'waits after 0': 'is waiting (lastState: exited with 0)',
  'waits after 1': 'is waiting (lastState: exited with 1)',
  'says nothing': 'has a status without a state',
  'says nothing after 1': 'has no state (lastState: exited with 1)',
};

function describeState(state: StateShorthand): string {
  return state === null ? 'has no status' : stateDescriptions[state];
}
