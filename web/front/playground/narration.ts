import {
  type CallPicture,
  type ClusterPicture,
  type PodPicture,
  pluralize,
  shortName,
} from '#simulation';

/** The cluster state that the narration is based on. */
export interface NarrationState extends Pick<ClusterPicture, 'nodes' | 'waiting'> {
  /** The ReplicaSet's desired replica count. */
  readonly desiredReplicas: number;
}

export interface Narration {
  readonly text: string;
  readonly call?: CallPicture;
}

/** The labels of the components in the diagram. */
export const componentLabels = {
  deployment: 'Deployment controller',
  replicaSet: 'ReplicaSet controller',
  scheduler: 'Scheduler',
  node: 'Node controller',
} as const;

type Narrator = (before: NarrationState, after: NarrationState) => Narration | undefined;

/** Functions that describe what a component changed in its turn, keyed by component name. */
export const narrators: Readonly<Record<string, Narrator>> = {
  'deployment controller': (before, { desiredReplicas }) => {
    if (desiredReplicas === before.desiredReplicas) return undefined;
    const text = `The Deployment controller scales its ReplicaSet to ${pluralize(desiredReplicas, 'Pod')}.`;
    return createNarration(text, componentLabels.deployment, componentLabels.replicaSet);
  },
  'replicaset controller': (before, after) => {
    const [created, deleted] = [listPodsOnlyIn(after, before), listPodsOnlyIn(before, after)];
    const [pods, verb] = created.length > 0 ? [created, 'creates'] : [deleted, 'deletes'];
    if (pods.length === 0) return undefined;
    const observation = `wants ${pluralize(after.desiredReplicas, 'Pod')} and sees ${listActivePods(before).length}`;
    const text = `The ReplicaSet controller ${observation}, so it ${verb} ${pods.length}.`;
    return createNarration(text, componentLabels.replicaSet, pods[0]!.name);
  },
  'node lifecycle controller': (before, after) => {
    const lost = after.nodes.find(({ isReady }, at) => !isReady && before.nodes[at]?.isReady);
    if (!lost) return undefined;
    const text = `After almost a minute without a heartbeat, the node controller marks ${lost.name} as not ready.`;
    return createNarration(text, componentLabels.node, lost.name);
  },
  'taint eviction controller': (before, after) => {
    const evicted = listPodsOnlyIn(before, after);
    if (evicted.length === 0) return undefined;
    const text = `The node is still unreachable, so the node controller evicts ${formatPods(evicted)}. Only its kubelet can confirm the deletion.`;
    return createNarration(text, componentLabels.node, evicted[0]!.name);
  },
};

/** Describes what a node's kubelet changed in its turn. */
export function narrateKubelet(
  name: string,
  before: NarrationState,
  after: NarrationState,
): Narration | undefined {
  const [nodeBefore, nodeAfter] = [before, after].map(
    ({ nodes }) => nodes.find((node) => node.name === name)!,
  );
  const findPrevious = (pod: PodPicture) => nodeBefore!.pods.find((each) => each.name === pod.name);
  const started = nodeAfter!.pods.filter(
    (pod) => pod.state === 'running' && findPrevious(pod)?.state !== 'running',
  );
  const gone = nodeBefore!.pods.filter((pod) =>
    nodeAfter!.pods.every((each) => each.name !== pod.name),
  );
  const actions = [
    nodeAfter!.isReady && !nodeBefore!.isReady && 'reports that the node is ready',
    gone.length > 0 && `stops ${formatPods(gone)}`,
    started.length > 0 && `starts ${formatPods(started)}`,
  ].filter(Boolean);
  if (actions.length === 0) return undefined;
  return createNarration(
    `The kubelet on ${name} ${actions.join(' and ')}.`,
    name,
    started[0]?.name ?? name,
  );
}

/** Lists the Pods that aren't being deleted. */
export function listActivePods({ nodes, waiting }: NarrationState): PodPicture[] {
  const all = [...nodes.flatMap(({ pods }) => pods), ...waiting];
  return all.filter(({ state }) => state !== 'leaving');
}

export function createNarration(text: string, from: string, to: string): Narration {
  return { text, call: { from, to, label: '' } };
}

function listPodsOnlyIn(state: NarrationState, other: NarrationState): PodPicture[] {
  const others = listActivePods(other).map(({ name }) => name);
  return listActivePods(state).filter(({ name }) => !others.includes(name));
}

function formatPods(pods: readonly PodPicture[]): string {
  return pods.length === 1 ? shortName(pods[0]!.name) : pluralize(pods.length, 'Pod');
}
