import {
  controllerOf,
  isPodReady,
  type KubernetesObject,
  keyOf,
  type Pod,
  type ReplicaSet,
} from 'course/kit';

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
  const burst = burstReplicas === undefined ? '' : `, at most ${burstReplicas} per sync`;
  const sets = replicaSets.map(describeReplicaSet).join(', ') || 'There is no ReplicaSet';
  return `${sets}${burst}. Pods: ${pods.map(describePod).join(', ') || 'none'}`;
}

function describeReplicaSet({ metadata = {}, spec }: ReplicaSet): string {
  const { name, namespace, deletionTimestamp } = metadata;
  const location = namespace ? ` in ${namespace}` : '';
  const deletionNote = deletionTimestamp ? ' and is being deleted' : '';
  return `${name}${location} wants ${spec?.replicas ?? 'the default number'}${deletionNote}`;
}

/** Describes a Pod: `b (owner's uid: u-web, app=x, Failed)`. */
function describePod(pod: Pod): string {
  const { name, namespace, labels = {}, deletionTimestamp } = pod.metadata ?? {};
  const owner = controllerOf(pod);
  const details = [
    owner ? `owner's uid: ${owner.uid}` : 'no owner',
    ...Object.entries(labels).map(([key, value]) => `${key}=${value}`),
    ...(namespace ? [`in ${namespace}`] : []),
    ...(pod.status?.phase ? [pod.status.phase] : []),
    ...(isPodReady(pod) ? ['ready'] : []),
    ...(deletionTimestamp ? ['being deleted'] : []),
  ];
  return `${name} (${details.join(', ')})`;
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
export function describeExternalWrite(
  verb: string,
  [resource, ...args]: readonly unknown[],
): string | undefined {
  const verbPhrase = writeVerbs[verb];
  if (!verbPhrase) return undefined;
  if (typeof args[0] === 'string') return `Someone ${verbPhrase} ${resource} ${args[0]}/${args[1]}`;
  const object = args[0] as KubernetesObject;
  const target = resource === 'pods' ? describePod(object as Pod) : keyOf(object);
  return `Someone ${verbPhrase} ${resource} ${target}`;
}
