import { keyOf, type Pod } from 'course/kit';
import type { Change } from '../kubernetes/joined/turn.ts';

/** A node or a Pod. */
export type Mirrored = Change['object'];

/** The nodes and Pods of a real cluster as last heard of, and what the scheduler has not heard yet. */
export class Mirror {
  readonly #objects = { nodes: new Map<string, Mirrored>(), pods: new Map<string, Mirrored>() };
  /** The nodes of the Pods that were bound from here, by their uids. */
  readonly #bound = new Map<string | undefined, string>();
  #changes: Change[] = [];

  findPod(key: string): Pod | undefined {
    return this.#objects.pods.get(key) as Pod | undefined;
  }

  /** A new list takes the place of all that was known. */
  replace(resource: Change['resource'], objects: readonly Mirrored[]): void {
    const listed = new Set(objects.map(keyOf));
    for (const [key, known] of this.#objects[resource])
      if (!listed.has(key)) this.remove(resource, known);
    for (const object of objects) this.put(resource, object);
  }

  put(resource: Change['resource'], object: Mirrored): void {
    const known = this.#objects[resource].get(keyOf(object));
    if (known && known.metadata?.uid !== object.metadata?.uid) this.remove(resource, known);
    else if (known && known.metadata?.resourceVersion === object.metadata?.resourceVersion) return;
    this.#store(resource, object);
  }

  remove(resource: Change['resource'], object: Mirrored): void {
    this.#objects[resource].delete(keyOf(object));
    this.#bound.delete(object.metadata?.uid);
    this.#changes.push({ resource, object, isDeleted: true } as Change);
  }

  /** A scheduler that starts before the watch tells of this binding must not give the room away again. */
  noteBinding(pod: Pod, nodeName: string): void {
    const known = this.findPod(keyOf(pod));
    if (!known || known.metadata?.uid !== pod.metadata?.uid) return;
    this.#bound.set(pod.metadata?.uid, nodeName);
    this.#store('pods', known);
  }

  /** What has changed since the last call. */
  takeChanges(): Change[] {
    return this.#changes.splice(0);
  }

  /** For a new scheduler, all objects are changes. */
  rewind(): void {
    this.#changes = (['nodes', 'pods'] as const).flatMap((resource) =>
      [...this.#objects[resource].values()].map(
        (object) => ({ resource, object, isDeleted: false }) as Change,
      ),
    );
  }

  #store(resource: Change['resource'], heard: Mirrored): void {
    const nodeName = this.#bound.get(heard.metadata?.uid);
    const object = (nodeName ? { ...heard, spec: { ...heard.spec, nodeName } } : heard) as Mirrored;
    this.#objects[resource].set(keyOf(object), object);
    this.#changes.push({ resource, object, isDeleted: false } as Change);
  }
}
