import { NotImplemented, type Pod, parseTime, type StatefulSet, type Stored } from 'course/kit';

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
 * Upstream: kubernetes v1.32, pkg/controller/statefulset/stateful_set_utils.go, getParentNameAndOrdinal.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/statefulset/stateful_set_utils.go
 */
export function ordinalOf(pod: Stored<Pod>): number {
  // TODO step 1, Ordinals (rule 1).
  throw new NotImplemented('step 1: ordinalOf');
}

/** The ordinals that must have a Pod, the lowest first. */
export function wantedOrdinals(set: StatefulSet): number[] {
  // TODO step 1, Ordinals (rule 2).
  throw new NotImplemented('step 1: wantedOrdinals');
}

/**
 * What a wanted ordinal needs now. `pod` is undefined if the ordinal has no Pod.
 *
 * Upstream: kubernetes v1.32, pkg/controller/statefulset/stateful_set_control.go, processReplica.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/statefulset/stateful_set_control.go
 */
export function needOf(set: StatefulSet, pod: Stored<Pod> | undefined, now: number): Need {
  // TODO step 2, One ordinal (rules 3 to 6).
  throw new NotImplemented('step 2: needOf');
}

/** Gives each wanted ordinal its Pod. */
function fillOrdinals({ set, pods, now }: Situation): Plan | undefined {
  // TODO step 3, Creating in order (rules 7 and 8).
  throw new NotImplemented('step 3: fillOrdinals');
}

/** Deletes the Pods whose ordinals are not wanted any more. */
function removeSurplus({ set, pods }: Situation): Plan | undefined {
  // TODO step 4, Scaling down (rules 9 and 10).
  throw new NotImplemented('step 4: removeSurplus');
}

/** Deletes a Pod of an old revision, so that `fillOrdinals` can replace it. */
function replaceOld({ set, pods, updateRevision, now }: Situation): Plan | undefined {
  // TODO step 5, A new template (rules 11 to 13).
  throw new NotImplemented('step 5: replaceOld');
}

/** The name of the revision that a new Pod with this ordinal is made from. */
export function revisionFor(set: StatefulSet, ordinal: number, updateRevision: string): string {
  // TODO step 5, A new template (rule 14).
  throw new NotImplemented('step 5: revisionFor');
}

/**
 * Given: what the controller does now. It asks your functions in this order, and takes the first plan that it gets.
 * `pods` are those that the StatefulSet controls.
 *
 * Upstream: kubernetes v1.32, pkg/controller/statefulset/stateful_set_control.go, updateStatefulSet.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/statefulset/stateful_set_control.go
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
