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
  const name = pod.metadata?.name ?? '';
  const dash = name.lastIndexOf('-');
  if (dash < 0) {
    return -1;
  }
  const suffix = name.substring(dash + 1);
  if (!/^[0-9]+$/.test(suffix)) {
    return -1;
  }
  return Number.parseInt(suffix, 10);
}

/** The ordinals that must have a Pod, the lowest first. */
export function wantedOrdinals(set: StatefulSet): number[] {
  const settings = new SetSettings(set);
  const ordinals: number[] = [];
  for (let ordinal = settings.start; ordinal < settings.end; ordinal++) {
    ordinals.push(ordinal);
  }
  return ordinals;
}

/**
 * What a wanted ordinal needs now. `pod` is undefined if the ordinal has no Pod.
 *
 * Settled by: kubernetes v1.32, pkg/controller/statefulset/stateful_set_control.go, processReplica.
 */
export function needOf(set: StatefulSet, pod: Stored<Pod> | undefined, now: number): Need {
  if (pod === undefined) {
    return 'create';
  }
  if (pod.metadata.deletionTimestamp) {
    return 'wait';
  }
  const phase = pod.status?.phase;
  if (phase === 'Succeeded' || phase === 'Failed') {
    return 'delete';
  }
  return isAvailable(set, pod, now) ? 'nothing' : 'wait';
}

/** Gives each wanted ordinal its Pod. */
function fillOrdinals({ set, pods, now }: Situation): Plan | undefined {
  const builder = new PlanBuilder('fill');
  for (const ordinal of wantedOrdinals(set)) {
    const need = needOf(set, pods.get(ordinal), now);
    if (need === 'nothing') {
      continue;
    }
    if (need === 'create') {
      builder.create(ordinal);
    } else if (need === 'delete') {
      builder.delete(ordinal);
    }
    if (!isParallel(set)) {
      return builder.build();
    }
  }
  return builder.buildUnlessEmpty();
}

/** Deletes the Pods whose ordinals are not wanted any more. */
function removeSurplus({ set, pods }: Situation): Plan | undefined {
  const settings = new SetSettings(set);
  const builder = new PlanBuilder('surplus');
  const ordinals = [...pods.keys()];
  ordinals.sort((a, b) => b - a);
  for (const ordinal of ordinals) {
    if (settings.wants(ordinal)) {
      continue;
    }
    if (!pods.get(ordinal)?.metadata.deletionTimestamp) {
      builder.delete(ordinal);
    }
    if (!isParallel(set)) {
      return builder.build();
    }
  }
  return builder.buildUnlessEmpty();
}

/** Deletes a Pod of an old revision, so that `fillOrdinals` can replace it. */
function replaceOld({ set, pods, updateRevision, now }: Situation): Plan | undefined {
  const settings = new SetSettings(set);
  if (settings.isOnDelete) {
    return undefined;
  }
  const builder = new PlanBuilder('replace');
  for (let ordinal = settings.end - 1; ordinal >= settings.firstUpdated; ordinal--) {
    const pod = pods.get(ordinal);
    if (pod === undefined || pod.metadata.deletionTimestamp) {
      return builder.build();
    }
    if (revisionOf(pod) !== updateRevision) {
      return builder.delete(ordinal).build();
    }
    if (needOf(set, pod, now) === 'wait') {
      return builder.build();
    }
  }
  return undefined;
}

/** The name of the revision that a new Pod with this ordinal is made from. */
export function revisionFor(set: StatefulSet, ordinal: number, updateRevision: string): string {
  if (ordinal >= new SetSettings(set).firstUpdated) {
    return updateRevision;
  }
  return set.status?.currentRevision || updateRevision;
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

class SetSettings {
  readonly #spec: StatefulSet['spec'];

  constructor(set: StatefulSet) {
    this.#spec = structuredClone(set.spec);
  }

  get start(): number {
    return this.#spec?.ordinals?.start ?? 0;
  }

  get end(): number {
    return this.start + (this.#spec?.replicas ?? 1);
  }

  get firstUpdated(): number {
    return this.start + (this.#spec?.updateStrategy?.rollingUpdate?.partition ?? 0);
  }

  get isOnDelete(): boolean {
    return this.#spec?.updateStrategy?.type === 'OnDelete';
  }

  wants(ordinal: number): boolean {
    return ordinal >= this.start && ordinal < this.end;
  }
}

class PodPlan implements Plan {
  readonly origin: string;
  readonly #create: number[];
  readonly #delete: number[];

  constructor(origin: string, toCreate: readonly number[], toDelete: readonly number[]) {
    this.origin = origin;
    this.#create = [...toCreate];
    this.#delete = [...toDelete];
  }

  get create(): readonly number[] {
    return [...this.#create];
  }

  get delete(): readonly number[] {
    return [...this.#delete];
  }

  isEmpty(): boolean {
    return this.#create.length === 0 && this.#delete.length === 0;
  }
}

class PlanBuilder {
  readonly #origin: string;
  readonly #create: number[] = [];
  readonly #delete: number[] = [];

  constructor(origin: string) {
    this.#origin = origin;
  }

  create(ordinal: number): this {
    this.#create.push(ordinal);
    return this;
  }

  delete(ordinal: number): this {
    this.#delete.push(ordinal);
    return this;
  }

  build(): PodPlan {
    return new PodPlan(this.#origin, this.#create, this.#delete);
  }

  buildUnlessEmpty(): PodPlan | undefined {
    const plan = this.build();
    return plan.isEmpty() ? undefined : plan;
  }
}
