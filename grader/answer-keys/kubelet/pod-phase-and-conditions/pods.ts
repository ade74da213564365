import type { Container, ContainerState, ContainerStatus, Pod, PodCondition } from 'course/kit';

/** What is known of a container, by a word. `null`: it has no status. */
export type Known =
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

export const allKnown = [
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

/** The state of a container that has ended. */
export const ended = (exitCode: number): ContainerState => ({ terminated: { exitCode } });
const states: Record<Exclude<Known, null>, Partial<ContainerStatus>> = {
  runs: { state: { running: {} } },
  'runs, started': { state: { running: {} }, started: true },
  ready: { state: { running: {} }, started: true, ready: true },
  waits: { state: { waiting: {} } },
  // The scene says how.
  ended: {},
  'ended 0': { state: ended(0) },
  'ended 1': { state: ended(1) },
  'ended 137': { state: ended(137) },
  'waits after 0': { state: { waiting: {} }, lastState: ended(0) },
  'waits after 1': { state: { waiting: {} }, lastState: ended(1) },
  'says nothing': {},
  'says nothing after 1': { lastState: ended(1) },
};

/** Containers by name; a name that begins with `side` is a sidecar where it stands under `init`. */
export interface Scene {
  readonly policy?: 'Always' | 'OnFailure' | 'Never';
  readonly init?: Readonly<Record<string, Known>>;
  readonly main?: Readonly<Record<string, Known>>;
  readonly gates?: readonly string[];
  readonly conditions?: readonly PodCondition[];
  readonly phase?: string;
  readonly isBeingDeleted?: boolean;
  /** More of what the status of `app` says. */
  readonly app?: Partial<ContainerStatus>;
}

/** A Pod in which so much is known. No more than the functions look at, so that a failed test tells it in a line. */
export function podOf(scene: Scene): Pod {
  const { policy, init = {}, main = { app: null }, gates, conditions, phase, app } = scene;
  const inits = Object.keys(init).map((name): Container => {
    return { name, ...(name.startsWith('side') && { restartPolicy: 'Always' }) };
  });
  return {
    ...(scene.isBeingDeleted && { metadata: { deletionTimestamp: '2025-01-01T00:00:30Z' } }),
    spec: {
      ...(policy && { restartPolicy: policy }),
      ...(inits.length > 0 && { initContainers: inits }),
      containers: Object.keys(main).map((name) => ({ name })),
      ...(gates && { readinessGates: gates.map((conditionType) => ({ conditionType })) }),
    },
    status: {
      ...(phase && { phase }),
      ...(conditions && { conditions: [...conditions] }),
      ...listed('initContainerStatuses', init),
      ...listed('containerStatuses', main, app),
    },
  };
}

function listed(
  field: string,
  known: Readonly<Record<string, Known>>,
  app: Scene['app'] = {},
): object {
  const list = Object.entries(known).flatMap(([name, what]) =>
    what === null ? [] : [{ name, ready: false, ...states[what], ...(name === 'app' && app) }],
  );
  return list.length === 0 ? {} : { [field]: list };
}

/** The scene in words, for a failed test. */
export function told(scene: Scene): string {
  const { policy = 'Always', init = {}, main = { app: null }, isBeingDeleted, app } = scene;
  const part = (containers: Readonly<Record<string, Known>>) =>
    Object.entries(containers)
      .map(
        ([name, what]) =>
          `${name}${name.startsWith('side') ? ' (a sidecar)' : ''} ${inWords(what)}`,
      )
      .join(', ');
  const inits = part(init);
  return [
    `restartPolicy ${policy}`,
    inits && `init: ${inits}`,
    part(main),
    app && `the status of app has ${JSON.stringify(app)}`,
    isBeingDeleted && 'the Pod has a deletionTimestamp',
  ]
    .filter(Boolean)
    .join('; ');
}

/** `ended 1` is `terminated with exit code 1`; `waits after 1` is `waits after exit code 1`. */
function inWords(known: Known): string {
  if (known === null) return 'has no status';
  if (known === 'says nothing') return 'has a status without a state';
  if (known === 'says nothing after 1') return 'has no state, only a lastState with exit code 1';
  return known.replace('ended ', 'terminated with ').replace(/(?=\d)/, 'exit code ');
}
