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
  return Number(/-(\d+)$/.exec(pod.metadata.name)?.[1] ?? -1);
}

/** The ordinals that must have a Pod, the lowest first. */
export function wantedOrdinals(set: StatefulSet): number[] {
  return Array.from({ length: set.spec?.replicas ?? 1 }, (_, index) => firstOrdinal(set) + index);
}

/**
 * What a wanted ordinal needs now. `pod` is undefined if the ordinal has no Pod.
 *
 * Settled by: kubernetes v1.32, pkg/controller/statefulset/stateful_set_control.go, processReplica.
 */
export function needOf(set: StatefulSet, pod: Stored<Pod> | undefined, now: number): Need {
  if (!pod) return 'create';
  if (pod.metadata.deletionTimestamp) return 'wait';
  if (['Succeeded', 'Failed'].includes(pod.status?.phase ?? '')) return 'delete';
  return isAvailable(set, pod, now) ? 'nothing' : 'wait';
}

/** Gives each wanted ordinal its Pod. */
function fillOrdinals({ set, pods, now }: Situation): Plan | undefined {
  const steps = wantedOrdinals(set)
    .map((ordinal) => ({ ordinal, need: needOf(set, pods.get(ordinal), now) }))
    .filter(({ need }) => need !== 'nothing');
  return planOf(due(set, steps));
}

/** Deletes the Pods whose ordinals are not wanted any more. */
function removeSurplus({ set, pods }: Situation): Plan | undefined {
  const wanted = wantedOrdinals(set);
  const steps = [...pods]
    .filter(([ordinal]) => !wanted.includes(ordinal))
    .toSorted(([a], [b]) => b - a)
    .map(
      ([ordinal, pod]): Step => ({
        ordinal,
        need: pod.metadata.deletionTimestamp ? 'wait' : 'delete',
      }),
    );
  return planOf(due(set, steps).toReversed());
}

/** Deletes a Pod of an old revision, so that `fillOrdinals` can replace it. */
function replaceOld({ set, pods, updateRevision, now }: Situation): Plan | undefined {
  if (set.spec?.updateStrategy?.type === 'OnDelete') return undefined;
  const stepsAt = (ordinal: number): Step[] => {
    const pod = pods.get(ordinal);
    if (pod && revisionOf(pod) !== updateRevision && !pod.metadata.deletionTimestamp)
      return [{ ordinal, need: 'delete' }];
    return needOf(set, pod, now) === 'wait' ? [{ ordinal, need: 'wait' }] : [];
  };
  return planOf(wantedOrdinals(set).slice(partitionOf(set)).flatMap(stepsAt).slice(-1));
}

/** The name of the revision that a new Pod with this ordinal is made from. */
export function revisionFor(set: StatefulSet, ordinal: number, updateRevision: string): string {
  const isKept = ordinal < firstOrdinal(set) + partitionOf(set);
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

interface Step {
  readonly ordinal: number;
  readonly need: Need;
}

const firstOrdinal = ({ spec }: StatefulSet): number => spec?.ordinals?.start ?? 0;

const partitionOf = ({ spec }: StatefulSet): number =>
  spec?.updateStrategy?.rollingUpdate?.partition ?? 0;

const due = (set: StatefulSet, steps: readonly Step[]): readonly Step[] =>
  isParallel(set) ? steps.filter(({ need }) => need !== 'wait') : steps.slice(0, 1);

const planOf = (steps: readonly Step[]): Plan | undefined => {
  const having = (wanted: Need) =>
    Object.freeze(steps.flatMap(({ ordinal, need }) => (need === wanted ? [ordinal] : [])));
  const plan = Object.freeze({ steps, create: having('create'), delete: having('delete') });
  return steps.length === 0 ? undefined : plan;
};
