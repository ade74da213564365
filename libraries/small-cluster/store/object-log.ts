import type { KubernetesObject, Stored, WatchEvent } from 'course/kit';
import { keyOf } from 'course/kit';
import { copyObject } from '#apimachinery';

/** A stored API object of any kind. */
export type AnyObject = Stored<KubernetesObject> & { spec?: unknown; status?: unknown };

/** A change to an object, with its previous state. */
export interface Change {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly object: AnyObject;
  readonly before?: AnyObject | undefined;
}

/**
 * Stores the objects of all resources under a single revision counter, along with the full change
 * history. Objects are copied on the way in and out.
 */
export class ObjectLog {
  #revision = 0;
  readonly #objects = new Map<string, Map<string, AnyObject>>();
  readonly #changes = new Map<string, Change[]>();

  get revision(): string {
    return String(this.#revision);
  }

  get(resource: string, key: string): AnyObject | undefined {
    return copyObject(this.#objects.get(resource)?.get(key));
  }

  list(resource: string, matches: (object: AnyObject) => boolean = () => true): AnyObject[] {
    return [...(this.#objects.get(resource)?.values() ?? [])].filter(matches).map(copyObject);
  }

  /**
   * Returns all changes to a resource, oldest first. The result isn't a copy, so don't modify it.
   */
  changes(resource: string): readonly Change[] {
    return this.#changesOf(resource);
  }

  put(resource: string, object: KubernetesObject): AnyObject {
    const stored = this.#withNextRevision(object);
    const before = this.#objectsOf(resource).get(keyOf(stored));
    this.#objectsOf(resource).set(keyOf(stored), stored);
    const type = before ? 'MODIFIED' : 'ADDED';
    this.#changesOf(resource).push({ type, object: stored, before });
    return copyObject(stored);
  }

  remove(resource: string, key: string): void {
    const before = this.#objectsOf(resource).get(key);
    if (!before) return;
    this.#objectsOf(resource).delete(key);
    const object = this.#withNextRevision(before);
    this.#changesOf(resource).push({ type: 'DELETED', object, before });
  }

  #withNextRevision(object: KubernetesObject): AnyObject {
    this.#revision += 1;
    const copy = copyObject(object) as AnyObject;
    copy.metadata = { ...copy.metadata, resourceVersion: this.revision };
    return copy;
  }

  #objectsOf(resource: string): Map<string, AnyObject> {
    if (!this.#objects.has(resource)) this.#objects.set(resource, new Map());
    return this.#objects.get(resource)!;
  }

  #changesOf(resource: string): Change[] {
    if (!this.#changes.has(resource)) this.#changes.set(resource, []);
    return this.#changes.get(resource)!;
  }
}

/**
 * Converts a change to the event for a watch filtered by `matches`, or undefined if the watch
 * doesn't see it.
 */
export function toWatchEvent(
  { type, object, before }: Change,
  matches: (object: AnyObject) => boolean,
): WatchEvent | undefined {
  const matchedBefore = before !== undefined && matches(before);
  const matchesNow = type !== 'DELETED' && matches(object);
  if (matchesNow) return { type: matchedBefore ? 'MODIFIED' : 'ADDED', object: copyObject(object) };
  if (!matchedBefore) return undefined;
  const { resourceVersion } = object.metadata;
  const last = copyObject(before);
  return { type: 'DELETED', object: { ...last, metadata: { ...last.metadata, resourceVersion } } };
}
