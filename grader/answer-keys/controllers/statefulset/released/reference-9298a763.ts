import { type Pod, parseTime, type StatefulSet, type Stored } from 'course/kit';

/** What an ordinal needs now. */
export type Need = 'create' | 'delete' | 'wait' | 'nothing';

/** The ordinals whose Pods the controller creates or deletes now. If both lists are empty, it waits. */
export interface Plan {
  readonly create: readonly number[];
  readonly delete: readonly number[];
}

/** What your functions know when they plan. */
interface Situation {
  readonly set: Stored<StatefulSet>;
  /** The Pods that exist, by their ordinals. */
  readonly pods: ReadonlyMap<number, Stored<Pod>>;
  /** The name of the newest revision, which means: of the template that the StatefulSet has now. */
  readonly updateRevision: string;
  /** In milliseconds. */
  readonly now: number;
}

/** Given: can the controller work on all ordinals at once? */
function isParallel({ spec }: StatefulSet): boolean {
  return spec?.podManagementPolicy === 'Parallel';
}

/** Given: has the Pod been ready for `minReadySeconds`, which is 0 by default? */
function isAvailable({ spec }: StatefulSet, { status }: Pod, now: number): boolean {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready?.status !== 'True') return false;
  const since = ready.lastTransitionTime ? parseTime(ready.lastTransitionTime) : now;
  return now - since >= (spec?.minReadySeconds ?? 0) * 1000;
}

/** Given: the name of the revision that a Pod was made from. */
function revisionOf({ metadata }: Stored<Pod>): string | undefined {
  return metadata.labels?.['controller-revision-hash'];
}

/**
 * The number at the end of a Pod's name, -1 if there is none.
 *
 * Settled by: kubernetes v1.32, pkg/controller/statefulset/stateful_set_utils.go, getParentNameAndOrdinal.
 */
export function ordinalOf(pod: Stored<Pod>): number {
  const [, digits] = /-(\d+)$/.exec(pod.metadata.name) ?? [];
  return digits === undefined ? -1 : Number(digits);
}

/** The ordinals that must have a Pod, the lowest first. */
export function wantedOrdinals(set: StatefulSet): number[] {
  const { replicas = 1, ordinals } = set.spec ?? {};
  const start = ordinals?.start ?? 0;
  return Array.from({ length: replicas }, (_, i) => start + i);
}

/**
 * What a wanted ordinal needs now. `pod` is undefined if the ordinal has no Pod.
 *
 * Settled by: kubernetes v1.32, pkg/controller/statefulset/stateful_set_control.go, processReplica.
 */
export function needOf(set: StatefulSet, pod: Stored<Pod> | undefined, now: number): Need {
  if (!pod) return 'create';
  // It can still run, so a second Pod with its name and its disk must wait.
  if (pod.metadata.deletionTimestamp) return 'wait';
  if (['Succeeded', 'Failed'].includes(pod.status?.phase ?? '')) return 'delete';
  return isAvailable(set, pod, now) ? 'nothing' : 'wait';
}

/** Gives each wanted ordinal its Pod. */
function fillOrdinals({ set, pods, now }: Situation): Plan | undefined {
  const plan = { create: [] as number[], delete: [] as number[] };
  for (const ordinal of wantedOrdinals(set)) {
    const need = needOf(set, pods.get(ordinal), now);
    if (need === 'nothing') continue;
    if (need !== 'wait') plan[need].push(ordinal);
    if (!isParallel(set)) return plan;
  }
  return plan.create.length + plan.delete.length > 0 ? plan : undefined;
}

/** Deletes the Pods whose ordinals are not wanted any more. */
function removeSurplus({ set, pods }: Situation): Plan | undefined {
  const wanted = wantedOrdinals(set);
  const surplus = [...pods.keys()].filter((ordinal) => !wanted.includes(ordinal));
  const going: number[] = [];
  for (const ordinal of surplus.sort((a, b) => b - a)) {
    if (!pods.get(ordinal)!.metadata.deletionTimestamp) going.push(ordinal);
    if (!isParallel(set)) return { create: [], delete: going };
  }
  return going.length > 0 ? { create: [], delete: going } : undefined;
}

/** Deletes a Pod of an old revision, so that `fillOrdinals` can replace it. */
function replaceOld({ set, pods, updateRevision, now }: Situation): Plan | undefined {
  const { updateStrategy } = set.spec ?? {};
  if (updateStrategy?.type === 'OnDelete') return undefined;
  const partition = updateStrategy?.rollingUpdate?.partition ?? 0;
  const updated = wantedOrdinals(set).slice(partition);
  for (const ordinal of updated.reverse()) {
    const pod = pods.get(ordinal)!;
    const isOld = revisionOf(pod) !== updateRevision;
    if (isOld && !pod.metadata.deletionTimestamp) return { create: [], delete: [ordinal] };
    if (needOf(set, pod, now) !== 'nothing') return undefined;
  }
  return undefined;
}

/** The name of the revision that a new Pod with this ordinal is made from. */
export function revisionFor(set: StatefulSet, ordinal: number, updateRevision: string): string {
  const { updateStrategy } = set.spec ?? {};
  const partition = updateStrategy?.rollingUpdate?.partition ?? 0;
  const isKept = wantedOrdinals(set).slice(0, partition).includes(ordinal);
  return (isKept && set.status?.currentRevision) || updateRevision;
}

/**
 * Given: what the controller does now. It asks your functions in this order, and takes the first plan that it gets.
 * `pods` are those that the StatefulSet controls.
 *
 * Settled by: kubernetes v1.32, pkg/controller/statefulset/stateful_set_control.go, updateStatefulSet.
 */
export function planPods(
  set: Stored<StatefulSet>,
  pods: readonly Stored<Pod>[],
  updateRevision: string,
  now: number,
): Plan {
  const numbered = pods.map((pod) => [ordinalOf(pod), pod] as const);
  const known = new Map(numbered.filter(([ordinal]) => ordinal >= 0));
  const situation = { set, pods: known, updateRevision, now };
  return (
    fillOrdinals(situation) ??
    removeSurplus(situation) ??
    replaceOld(situation) ?? { create: [], delete: [] }
  );
}
