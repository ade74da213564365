import {
  type CallPicture,
  type ClusterPicture,
  countNoun,
  type PodPicture,
  shortName,
} from '#simulation';

/** What the narration needs to know of the cluster. */
export interface State extends Pick<ClusterPicture, 'nodes' | 'waiting'> {
  /** What the ReplicaSet asks for. */
  readonly wanted: number;
}

export interface Told {
  readonly text: string;
  readonly call?: CallPicture;
}

/** The parts of the picture. */
export const speakers = {
  deployment: 'Deployment controller',
  replicaSet: 'ReplicaSet controller',
  scheduler: 'Scheduler',
  node: 'Node controller',
} as const;

type Narrator = (before: State, after: State) => Told | undefined;

/** What the turn of a component has changed, by the component's name in the cluster. */
export const narrators: Readonly<Record<string, Narrator>> = {
  'deployment controller': (before, { wanted }) => {
    if (wanted === before.wanted) return undefined;
    const text = `The Deployment controller scales its ReplicaSet to ${countNoun(wanted, 'Pod')}.`;
    return tell(text, speakers.deployment, speakers.replicaSet);
  },
  'replicaset controller': (before, after) => {
    const [created, deleted] = [listOnlyIn(after, before), listOnlyIn(before, after)];
    const [pods, does] = created.length > 0 ? [created, 'creates'] : [deleted, 'deletes'];
    if (pods.length === 0) return undefined;
    const sees = `wants ${countNoun(after.wanted, 'Pod')} and sees ${listStaying(before).length}`;
    const text = `The ReplicaSet controller ${sees}, so it ${does} ${pods.length}.`;
    return tell(text, speakers.replicaSet, pods[0]!.name);
  },
  'node lifecycle controller': (before, after) => {
    const lost = after.nodes.find(({ isReady }, at) => !isReady && before.nodes[at]?.isReady);
    if (!lost) return undefined;
    const text = `After almost a minute without a heartbeat, the node controller marks ${lost.name} as not ready.`;
    return tell(text, speakers.node, lost.name);
  },
  'taint eviction controller': (before, after) => {
    const evicted = listOnlyIn(before, after);
    if (evicted.length === 0) return undefined;
    const text = `The node is still unreachable, so the node controller evicts ${namePods(evicted)}. Only its kubelet can confirm the deletion.`;
    return tell(text, speakers.node, evicted[0]!.name);
  },
};

/** The same for the kubelet of a node. */
export function narrateKubelet(name: string, before: State, after: State): Told | undefined {
  const [was, is] = [before, after].map(({ nodes }) => nodes.find((node) => node.name === name)!);
  const had = (pod: PodPicture) => was!.pods.find((each) => each.name === pod.name);
  const started = is!.pods.filter(
    (pod) => pod.state === 'running' && had(pod)?.state !== 'running',
  );
  const gone = was!.pods.filter((pod) => is!.pods.every((each) => each.name !== pod.name));
  const deeds = [
    is!.isReady && !was!.isReady && 'reports that the node is ready',
    gone.length > 0 && `stops ${namePods(gone)}`,
    started.length > 0 && `starts ${namePods(started)}`,
  ].filter(Boolean);
  if (deeds.length === 0) return undefined;
  return tell(`The kubelet on ${name} ${deeds.join(' and ')}.`, name, started[0]?.name ?? name);
}

/** The Pods that nobody has deleted. */
export function listStaying({ nodes, waiting }: State): PodPicture[] {
  const all = [...nodes.flatMap(({ pods }) => pods), ...waiting];
  return all.filter(({ state }) => state !== 'leaving');
}

export function tell(text: string, from: string, to: string): Told {
  return { text, call: { from, to, label: '' } };
}

function listOnlyIn(state: State, other: State): PodPicture[] {
  const others = listStaying(other).map(({ name }) => name);
  return listStaying(state).filter(({ name }) => !others.includes(name));
}

function namePods(pods: readonly PodPicture[]): string {
  return pods.length === 1 ? shortName(pods[0]!.name) : countNoun(pods.length, 'Pod');
}
