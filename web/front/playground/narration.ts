import {
  type CallPicture,
  type ClusterPicture,
  type PartPicture,
  type PodPicture,
  shortName,
} from '#simulation';
import { msg, plural, t } from '../../../text/messages.ts';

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
  deployment: msg('component::Deployment controller'),
  replicaSet: msg('component::ReplicaSet controller'),
  scheduler: msg('component::Scheduler'),
  node: msg('component::Node controller'),
} as const;

type Narrator = (before: NarrationState, after: NarrationState) => Narration | undefined;

/** Functions that describe what a component changed in its turn, keyed by component name. */
export const narrators: Readonly<Record<string, Narrator>> = {
  'deployment controller': (before, { desiredReplicas }) => {
    if (desiredReplicas === before.desiredReplicas) return undefined;
    const text = plural(
      'The Deployment controller scales its ReplicaSet to {count} Pod.',
      'The Deployment controller scales its ReplicaSet to {count} Pods.',
      desiredReplicas,
    );
    return createNarration(text, t(componentLabels.deployment), t(componentLabels.replicaSet));
  },
  'replicaset controller': (before, after) => {
    const created = listPodsOnlyIn(after, before);
    const deleted = listPodsOnlyIn(before, after);
    const pods = created.length > 0 ? created : deleted;
    if (pods.length === 0) return undefined;
    const values = {
      wanted: countPods(after.desiredReplicas),
      seen: listActivePods(before).length,
      change: pods.length,
    };
    const text =
      created.length > 0
        ? t(
            'The ReplicaSet controller wants {wanted} and sees {seen}, so it creates {change}.',
            values,
          )
        : t(
            'The ReplicaSet controller wants {wanted} and sees {seen}, so it deletes {change}.',
            values,
          );
    return createNarration(text, t(componentLabels.replicaSet), pods[0]!.name);
  },
  'node lifecycle controller': (before, after) => {
    const lost = after.nodes.find(({ isReady }, at) => !isReady && before.nodes[at]?.isReady);
    if (!lost) return undefined;
    const text = t(
      'After almost a minute without a heartbeat, the node controller marks {node} as not ready.',
      { node: lost.name },
    );
    return createNarration(text, t(componentLabels.node), lost.name);
  },
  'taint eviction controller': (before, after) => {
    const evicted = listPodsOnlyIn(before, after);
    if (evicted.length === 0) return undefined;
    const text = t(
      'The node is still unreachable, so the node controller evicts {pods}. Only its kubelet can confirm the deletion.',
      { pods: formatPods(evicted) },
    );
    return createNarration(text, t(componentLabels.node), evicted[0]!.name);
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
    nodeAfter!.isReady && !nodeBefore!.isReady && t('kubelet::reports that the node is ready'),
    gone.length > 0 && t('kubelet::stops {pods}', { pods: formatPods(gone) }),
    started.length > 0 && t('kubelet::starts {pods}', { pods: formatPods(started) }),
  ].filter(Boolean);
  if (actions.length === 0) return undefined;
  return createNarration(
    t('The kubelet on {node} {actions}.', {
      node: name,
      actions: actions.join(t('kubelet:: and ')),
    }),
    name,
    started[0]?.name ?? name,
  );
}

/** Returns the diagram's components, each with a note on its state. */
export function describeComponents(state: NarrationState, replicas: number): PartPicture[] {
  const wanted = state.desiredReplicas;
  const seen = listActivePods(state).length;
  const ready = state.nodes.filter(({ isReady }) => isReady).length;
  return [
    {
      name: t(componentLabels.deployment),
      note: plural('web: {count} replica', 'web: {count} replicas', replicas),
    },
    {
      name: t(componentLabels.replicaSet),
      note: t('wants {wanted}, sees {seen}', { wanted, seen }),
    },
    { name: t(componentLabels.scheduler), note: t('calls chooseNode'), mine: true },
    {
      name: t(componentLabels.node),
      note: t('nodes::{ready} of {total} ready', { ready, total: state.nodes.length }),
    },
  ];
}

/** Lists the Pods that aren't being deleted. */
function listActivePods({ nodes, waiting }: NarrationState): PodPicture[] {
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
  return pods.length === 1 ? shortName(pods[0]!.name) : countPods(pods.length);
}

function countPods(count: number): string {
  return plural('{count} Pod', '{count} Pods', count);
}
