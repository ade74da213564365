import { NotImplemented, type Pod, parseTime, type StatefulSet, type Stored } from 'course/kit';

/** What an ordinal needs now. */
export type Need = 'create' | 'delete' | 'wait' | 'nothing';

/** The ordinals whose Pods the controller creates or deletes now. If both arrays are empty, it waits. */
export interface Plan {
  readonly create: readonly number[];
  readonly delete: readonly number[];
}

/** The input to your planning functions. */
interface Situation {
  readonly set: Stored<StatefulSet>;
  /** The existing Pods, by ordinal. */
  readonly pods: ReadonlyMap<number, Stored<Pod>>;
  /** The name of the newest revision, which holds the StatefulSet's current template. */
  readonly updateRevision: string;
  /** In milliseconds. */
  readonly now: number;
}

/** Provided: whether the controller may work on all ordinals at once. */
function isParallel({ spec }: StatefulSet): boolean {
  return spec?.podManagementPolicy === 'Parallel';
}

/** Provided: whether the Pod has been ready for `minReadySeconds`, which defaults to 0. */
function isAvailable({ spec }: StatefulSet, { status }: Pod, now: number): boolean {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready?.status !== 'True') return false;
  const since = ready.lastTransitionTime ? parseTime(ready.lastTransitionTime) : now;
  return now - since >= (spec?.minReadySeconds ?? 0) * 1000;
}

/** Provided: the name of the revision that a Pod was created from. */
function revisionOf({ metadata }: Stored<Pod>): string | undefined {
  return metadata.labels?.['controller-revision-hash'];
}

/**
 * The number at the end of a Pod's name, or -1 if there is none.
 *
 * Upstream: kubernetes v1.32, pkg/controller/statefulset/stateful_set_utils.go, getParentNameAndOrdinal.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/statefulset/stateful_set_utils.go
 */
export function ordinalOf(pod: Stored<Pod>): number {
  // TODO step 1, Ordinals (rule 1).
  throw new NotImplemented('step 1: ordinalOf');
}

/** The ordinals that should have a Pod, lowest first. */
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
  // TODO step 2, What an ordinal needs (rules 3 to 6).
  throw new NotImplemented('step 2: needOf');
}

/** Gives each wanted ordinal its Pod. */
function fillOrdinals({ set, pods, now }: Situation): Plan | undefined {
  // TODO step 3, Creating in order (rules 7 and 8).
  throw new NotImplemented('step 3: fillOrdinals');
}

/** Deletes the Pods whose ordinals are no longer wanted. */
function removeSurplus({ set, pods }: Situation): Plan | undefined {
  // TODO step 4, Scaling down (rules 9 and 10).
  throw new NotImplemented('step 4: removeSurplus');
}

/** Deletes a Pod from an old revision so that `fillOrdinals` can replace it. */
function replaceOld({ set, pods, updateRevision, now }: Situation): Plan | undefined {
  // TODO step 5, Rolling updates (rules 11 to 13).
  throw new NotImplemented('step 5: replaceOld');
}

/** The name of the revision to create a Pod with this ordinal from. */
export function revisionFor(set: StatefulSet, ordinal: number, updateRevision: string): string {
  // TODO step 5, Rolling updates (rule 14).
  throw new NotImplemented('step 5: revisionFor');
}

/**
 * Provided: the controller's next action. Calls your functions in this order and uses the first plan it gets.
 * `pods` holds the Pods that the StatefulSet controls.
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
