import { ApiError } from '../api-error.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Client } from '../client.ts';
import type { EventRecorder } from '../controller/event-recorder.ts';
import { deepEqual } from '../equality.ts';
import type { Deployment, ReplicaSet, Stored, StringMap } from '../kubernetes.ts';
import { revisionAnnotation, sizeAnnotations } from './annotations.ts';
import { buildReplicaSet } from './build-replica-set.ts';
import { sizeOf } from './replica-sets.ts';

/** A ReplicaSetWriter's dependencies. `maxSurgeOf` returns a Deployment's maxSurge in Pods. */
export interface ReplicaSetWriterOptions {
  readonly client: Client;
  readonly events: EventRecorder;
  readonly maxSurgeOf: (deployment: Deployment) => number;
}

/** Writes a Deployment's ReplicaSets and records an event for each change in size. Client errors propagate. */
export class ReplicaSetWriter {
  readonly #options: ReplicaSetWriterOptions;

  constructor(options: ReplicaSetWriterOptions) {
    bindMethods(this, ReplicaSetWriter);
    this.#options = options;
  }

  /** Creates the ReplicaSet for the Deployment's current template, with this size and revision. */
  create(deployment: Stored<Deployment>, size: number, revision: number): Stored<ReplicaSet> {
    const annotations = {
      ...this.#annotationsFor(deployment),
      [revisionAnnotation]: String(revision),
    };
    const set = buildReplicaSet(deployment, size, annotations);
    const created = this.#options.client.create('replicasets', set);
    this.#recordScaling(deployment, created.metadata.name, 0, size);
    return created;
  }

  /**
   * Scales each of `sets` whose size differs from its entry in `sizes`, which is keyed by name. Reports whether it wrote
   * anything.
   */
  scale(
    deployment: Deployment,
    sets: readonly Stored<ReplicaSet>[],
    sizes: Readonly<Record<string, number>>,
  ): boolean {
    const changed = sets.filter((set) => targetSize(sizes, set) !== sizeOf(set));
    for (const set of changed) this.#write(deployment, set, targetSize(sizes, set));
    return changed.length > 0;
  }

  /** Like `scale`, for when the Deployment is resized. Also records the new count on ReplicaSets that keep their size. */
  resize(
    deployment: Deployment,
    sets: readonly Stored<ReplicaSet>[],
    sizes: Readonly<Record<string, number>>,
  ): void {
    for (const set of sets) {
      const size = targetSize(sizes, set);
      const annotations = { ...set.metadata.annotations, ...this.#annotationsFor(deployment) };
      const isUpToDate = size === 0 || deepEqual(annotations, set.metadata.annotations);
      if (size !== sizeOf(set) || !isUpToDate) this.#write(deployment, set, size);
    }
  }

  /** Updates a ReplicaSet's revision. */
  setRevision(set: Stored<ReplicaSet>, revision: number): void {
    const annotations = { [revisionAnnotation]: String(revision) };
    this.#options.client.update('replicasets', withAnnotations(set, annotations));
  }

  /** Deletes ReplicaSets by name, ignoring any that are already gone. */
  delete({ metadata }: Stored<Deployment>, names: readonly string[]): void {
    for (const name of names) {
      try {
        this.#options.client.delete('replicasets', metadata.namespace!, name);
      } catch (error) {
        if (!(error instanceof ApiError && error.code === 404)) throw error;
      }
    }
  }

  #write(deployment: Deployment, set: Stored<ReplicaSet>, size: number): void {
    const after = withAnnotations(set, this.#annotationsFor(deployment));
    const spec = { ...set.spec!, replicas: size };
    this.#options.client.update('replicasets', { ...after, spec });
    this.#recordScaling(deployment, set.metadata.name, sizeOf(set), size);
  }

  #annotationsFor(deployment: Deployment): StringMap {
    return sizeAnnotations(deployment, this.#options.maxSurgeOf(deployment));
  }

  #recordScaling(deployment: Deployment, name: string, from: number, to: number): void {
    if (from === to) return;
    const message = `Scaled ${from < to ? 'up' : 'down'} replica set ${name} from ${from} to ${to}`;
    this.#options.events.event(deployment, 'Normal', 'ScalingReplicaSet', message);
  }
}

/**
 * Returns a ReplicaSet's entry in `sizes`, or its current size. Checks own properties, because a ReplicaSet may be named
 * `constructor`.
 */
function targetSize(sizes: Readonly<Record<string, number>>, set: Stored<ReplicaSet>): number {
  const { name } = set.metadata;
  return Object.hasOwn(sizes, name) ? sizes[name]! : sizeOf(set);
}

function withAnnotations(set: Stored<ReplicaSet>, extra: StringMap): Stored<ReplicaSet> {
  const annotations = { ...set.metadata.annotations, ...extra };
  return { ...set, metadata: { ...set.metadata, annotations } };
}
