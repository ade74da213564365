import { keyOf, type Pod } from 'course/kit';
import type { Change } from '../kubernetes/joined/turn.ts';

/** A Node or a Pod. */
export type MirroredObject = Change['object'];

/**
 * A local cache of a real cluster's Nodes and Pods, with a queue of the changes that the scheduler
 * hasn't received yet.
 */
export class Mirror {
  readonly #objects = {
    nodes: new Map<string, MirroredObject>(),
    pods: new Map<string, MirroredObject>(),
  };
  /** The node that we bound each Pod to, by Pod UID. */
  readonly #bound = new Map<string | undefined, string>();
  #changes: Change[] = [];

  findPod(key: string): Pod | undefined {
    return this.#objects.pods.get(key) as Pod | undefined;
  }

  /** Replaces the cached objects with the result of a fresh list. */
  replace(resource: Change['resource'], objects: readonly MirroredObject[]): void {
    const listed = new Set(objects.map(keyOf));
    for (const [key, cached] of this.#objects[resource]) {
      if (!listed.has(key)) this.remove(resource, cached);
    }
    for (const object of objects) this.put(resource, object);
  }

  put(resource: Change['resource'], object: MirroredObject): void {
    const cached = this.#objects[resource].get(keyOf(object));
    if (cached && cached.metadata?.uid !== object.metadata?.uid) this.remove(resource, cached);
    else if (cached && cached.metadata?.resourceVersion === object.metadata?.resourceVersion)
      return;
    this.#store(resource, object);
  }

  remove(resource: Change['resource'], object: MirroredObject): void {
    this.#objects[resource].delete(keyOf(object));
    this.#bound.delete(object.metadata?.uid);
    this.#changes.push({ resource, object, isDeleted: true } as Change);
  }

  /**
   * Records a binding before the watch confirms it, so that a restarted scheduler doesn't allocate
   * the same capacity twice.
   */
  assumeBinding(pod: Pod, nodeName: string): void {
    const cached = this.findPod(keyOf(pod));
    if (!cached || cached.metadata?.uid !== pod.metadata?.uid) return;
    this.#bound.set(pod.metadata?.uid, nodeName);
    this.#store('pods', cached);
  }

  /** Returns and clears the queued changes. */
  takeChanges(): Change[] {
    return this.#changes.splice(0);
  }

  /** Queues every cached object as a change, for a newly started scheduler. */
  replayAll(): void {
    this.#changes = (['nodes', 'pods'] as const).flatMap((resource) =>
      [...this.#objects[resource].values()].map(
        (object) => ({ resource, object, isDeleted: false }) as Change,
      ),
    );
  }

  #store(resource: Change['resource'], received: MirroredObject): void {
    const nodeName = this.#bound.get(received.metadata?.uid);
    const object = (
      nodeName ? { ...received, spec: { ...received.spec, nodeName } } : received
    ) as MirroredObject;
    this.#objects[resource].set(keyOf(object), object);
    this.#changes.push({ resource, object, isDeleted: false } as Change);
  }
}
