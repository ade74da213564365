import {
  controllerOf,
  isPodReady,
  type KubernetesObject,
  keyOf,
  matchesLabelSelector,
  type Pod,
  type ReplicaSet,
} from 'course/kit';
import type { FakeCluster, Write } from '#suite';
import { nameOf } from './objects.ts';

/** The objects and settings that a test starts with. */
export interface InitialState {
  readonly replicaSets?: readonly ReplicaSet[];
  readonly pods?: readonly Pod[];
  readonly burstReplicas?: number;
  /**
   * Whether the controller's event handlers are called. Without them, the test calls `sync`
   * directly, which is faster.
   */
  readonly withHandlers?: boolean;
}

/** Describes the initial state in a sentence or two, for failure messages. */
export function describeInitialState({
  replicaSets = [],
  pods = [],
  burstReplicas,
}: InitialState): string {
  const others = pods.filter((pod) => !replicaSets.some((set) => isReplicaOf(set, pod)));
  return [
    ...replicaSets.map((set) => describeReplicaSet(set, pods)),
    ...(others.length > 0 ? [`The cache also has ${listPods(others, describePod)}`] : []),
    ...(burstReplicas === undefined ? [] : [`The burstReplicas limit is ${burstReplicas}`]),
  ].join('. ');
}

function isReplicaOf({ metadata, spec }: ReplicaSet, pod: Pod): boolean {
  return (
    controllerOf(pod)?.uid === metadata?.uid &&
    pod.metadata?.namespace === metadata?.namespace &&
    matchesLabelSelector(spec?.selector, pod.metadata?.labels)
  );
}

function describeReplicaSet(set: ReplicaSet, pods: readonly Pod[]): string {
  const { replicas } = set.spec ?? {};
  const deletion = set.metadata?.deletionTimestamp ? ', which is being deleted,' : '';
  const wants = replicas === undefined ? "doesn't set replicas" : `wants ${replicas}`;
  const own = listPods(
    pods.filter((pod) => isReplicaOf(set, pod)),
    describeState,
  );
  return `ReplicaSet ${keyOf(set)}${deletion} ${wants} and starts with ${own || 'no Pods'}`;
}

/** Lists Pods, grouping those that are alike: "`a` and `b` (Running), `c` (Pending)". */
function listPods(pods: readonly Pod[], describe: (pod: Pod) => string): string {
  return [...new Set(pods.map(describe))]
    .map((details) => {
      const names = pods
        .filter((pod) => describe(pod) === details)
        .map((pod) => `\`${nameOf(pod)}\``);
      return `${names.join(', ').replace(/, (?!.*,)/, ' and ')} (${details})`;
    })
    .join(', ');
}

/** Describes what a claim depends on: `no controller, app=x, Failed`. */
export function describePod(pod: Pod): string {
  const { namespace, labels = {} } = pod.metadata ?? {};
  const owner = controllerOf(pod);
  return [
    owner ? `controlled by ${owner.name} with uid ${owner.uid}` : 'no controller',
    Object.entries(labels)
      .map((label) => label.join('='))
      .join(', ') || 'no labels',
    ...(namespace ? [`in ${namespace}`] : []),
    describeState(pod),
  ].join(', ');
}

function describeState(pod: Pod): string {
  return [
    pod.status?.phase ?? 'no phase',
    ...(isPodReady(pod) ? ['ready'] : []),
    ...(pod.metadata?.deletionTimestamp ? ['being deleted'] : []),
  ].join(', ');
}

const writeVerbs: Readonly<Record<string, string>> = {
  place: 'creates',
  create: 'creates',
  update: 'updates',
  updateStatus: 'updates the status of',
  patch: 'patches',
  delete: 'deletes',
};

/** Describes another client's write to the API server. Returns undefined for reads. */
function describeExternalWrite(
  verb: string,
  [resource, ...args]: readonly unknown[],
): string | undefined {
  const verbPhrase = writeVerbs[verb];
  if (!verbPhrase) return undefined;
  const name = typeof args[0] === 'string' ? args[1] : keyOf(args[0] as KubernetesObject);
  return `Someone ${verbPhrase} ${resource === 'pods' ? 'Pod' : 'ReplicaSet'} \`${name}\``;
}

/** Describes one of the controller's writes to a Pod. */
export function describeWrite({ verb, key, refused }: Write): string {
  const name = key.replace(/^.*\//, '').replace(/-[^-]*$/, '');
  const description =
    { create: `create a Pod of ${name}`, patch: `change the owner of ${key}` }[verb as string] ??
    `${verb} ${key}`;
  return refused ? `${description}, refused with ${refused}` : description;
}

/** Wraps the API server so that each write adds a sentence to `log`. */
export function logWrites(server: FakeCluster['server'], log: string[]): FakeCluster['server'] {
  return new Proxy(server, {
    get: (_, verb: keyof typeof server) => {
      const method = server[verb] as (...args: unknown[]) => unknown;
      return (...args: unknown[]) => {
        const text = describeExternalWrite(verb, args);
        if (text) log.push(text);
        return method.apply(server, args);
      };
    },
  });
}
