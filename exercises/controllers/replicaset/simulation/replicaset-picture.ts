import { controllerOf, type Pod, type Stored, splitKey } from 'course/kit';
import {
  type CallPicture,
  type ClusterPicture,
  type ItemPicture,
  joinClauses,
  joinItems,
  type PartPicture,
  type PodPicture,
  plural,
  t,
} from '#simulation';
import { labelWrites, type Sync } from './describe-sync.ts';
import type { VisibleExpectations } from './visible-expectations.ts';
import { appOf, nodeNames, type WebCluster } from './web-cluster.ts';

/** What happened in the last step or choice. */
export interface Turn {
  /** The Pods that existed, and those in the cache, before it began. */
  readonly pods: readonly Stored<Pod>[];
  readonly cached: readonly Stored<Pod>[];
  sync?: Sync;
}

/** Draws the path from the ReplicaSet through the cache to the controller, and the real Pods. */
export function drawReplicaSet(
  cluster: WebCluster,
  expectations: VisibleExpectations,
  turn: Turn,
): ClusterPicture {
  const { pods, inTransit } = cluster;
  const desired = cluster.replicaSet.spec!.replicas!;
  const actual = pods.filter((pod) => appOf(pod) === 'web').length;
  const note = plural(
    'wants {count} Pod with app=web, has {actual}',
    'wants {count} Pods with app=web, has {actual}',
    desired,
    { actual },
  );
  const events = inTransit.map(({ type, object }) => ({ text: `${type} ${object.metadata.name}` }));
  const cached = markChanges(turn.cached, cluster.cache.list()).map(toCacheItem);
  const shown = markChanges(turn.pods, pods);
  const call = toCall(turn.sync);
  const lag = plural('{count} event behind', '{count} events behind', events.length);
  return {
    parts: [
      { name: 'ReplicaSet', note, isWrong: actual !== desired },
      { name: t('replicaset::in transit'), items: events },
      {
        name: t('scene::cache'),
        items: cached,
        ...(events.length > 0 && { note: lag }),
      },
      { name: t('replicaset::expectations'), ...describeExpectations(expectations) },
      { name: t('replicaset::controller'), note: turn.sync ? summarize(turn.sync) : '' },
    ],
    nodes: nodeNames.map((name) => ({
      name,
      isReady: true,
      pods: shown.filter(({ pod }) => pod.spec?.nodeName === name).map(toPodPicture),
    })),
    waiting: [],
    ...(call && { call }),
  };
}

interface MarkedPod {
  readonly pod: Stored<Pod>;
  readonly change?: 'new' | 'gone';
}

/** Lists the Pods of both moments, so that one that has just gone keeps its place for a frame. */
function markChanges(before: readonly Stored<Pod>[], after: readonly Stored<Pod>[]): MarkedPod[] {
  const find = (pods: readonly Stored<Pod>[], { metadata }: Stored<Pod>) =>
    pods.find((pod) => pod.metadata.uid === metadata.uid);
  return [
    ...before.map((pod): MarkedPod => {
      const current = find(after, pod);
      return current ? { pod: current } : { pod, change: 'gone' };
    }),
    ...after.filter((pod) => !find(before, pod)).map((pod): MarkedPod => ({ pod, change: 'new' })),
  ];
}

function toCacheItem({ pod, change }: MarkedPod): ItemPicture {
  const label = appOf(pod) === 'web' ? '' : ` (app=${appOf(pod)})`;
  return { text: pod.metadata.name + label, ...(change && { state: change }) };
}

function toPodPicture({ pod, change }: MarkedPod): PodPicture {
  const note = joinClauses([
    appOf(pod) !== 'web' && `app=${appOf(pod)}`,
    !controllerOf(pod) && t('replicaset::no owner'),
  ]);
  const state = change ? ({ new: 'starting', gone: 'leaving' } as const)[change] : 'running';
  return { name: pod.metadata.name, state, ...(note && { note }) };
}

function describeExpectations({
  isOn,
  creations,
  deletions,
}: VisibleExpectations): Omit<PartPicture, 'name'> {
  if (!isOn) return { note: t('expectations::turned off'), isWrong: true };
  if (creations > 0)
    return { items: [{ text: plural('{count} new Pod', '{count} new Pods', creations) }] };
  if (deletions.length === 0) return { note: t('expectations::none') };
  const pods = joinItems(deletions.map((key) => splitKey(key).name));
  return { items: [{ text: t('the deletion of {pods}', { pods }) }] };
}

function summarize({ counted, desired, wasWaiting }: Sync): string {
  return wasWaiting
    ? t('sees {counted} in the cache, wants {desired}, waits for events', { counted, desired })
    : t('sees {counted} in the cache, wants {desired}', { counted, desired });
}

function toCall(sync: Sync | undefined): CallPicture | undefined {
  const last = sync?.writes.at(-1);
  if (!sync || !last) return undefined;
  const to = splitKey(last.key).name;
  return { from: t('replicaset::controller'), to, label: labelWrites(sync.writes) };
}
