import {
  alreadyExists,
  type Clock,
  conflict,
  type DeleteOptions,
  deepEqual,
  type FieldError,
  invalid,
  type KubernetesList,
  keyOf,
  type ListOptions,
  notFound,
  type ObjectMatcher,
  type ResourceRegistry,
  type ResourceStrategy,
  type ResourceWatchOptions,
  type Stored,
  type Unstructured,
  type Watch,
} from 'course/kit';
import { copyObject } from './copy-object.ts';
import { markDeleted } from './deletion.ts';
import { buildNewObject } from './new-object.ts';
import type { AnyObject, ObjectLog } from './object-log.ts';
import { ObjectWatch } from './object-watch.ts';
import { isReleased, rewriteObject } from './rewrite.ts';

type StoredObject = Stored<Unstructured>;

/** What a registry works with. All registries of a server share the log, the clock and the numbers. */
export interface ObjectStore {
  readonly log: ObjectLog;
  readonly clock: Clock;
  readonly matches: ObjectMatcher;
  /** Gives 1, 2, 3 and so on: uids and generated names are made of it. */
  readonly nextNumber: () => number;
}

/** A registry that keeps its objects in memory, as they are. It needs no etcd and none of the parts that learners build. */
export class ObjectRegistry implements ResourceRegistry {
  readonly #strategy: ResourceStrategy;
  readonly #store: ObjectStore;

  constructor(strategy: ResourceStrategy, store: ObjectStore) {
    this.#strategy = strategy;
    this.#store = store;
  }

  get(namespace: string, name: string): StoredObject {
    const { resource } = this.#strategy;
    const key = keyOf({ metadata: { namespace, name } });
    const object = this.#store.log.get(resource.resource, key);
    if (!object) throw notFound(resource, name);
    return object as StoredObject;
  }

  list(namespace = '', options: ListOptions = {}): KubernetesList<StoredObject> {
    const { log } = this.#store;
    const items = log.list(this.#resource, this.#selection(namespace, options));
    return { metadata: { resourceVersion: log.revision }, items: items as StoredObject[] };
  }

  watch(namespace = '', options: ResourceWatchOptions = {}): Watch<Unstructured> {
    const { resourceVersion = '' } = options;
    const matches = this.#selection(namespace, options);
    const watch = new ObjectWatch(this.#store.log, {
      resource: this.#resource,
      matches,
      resourceVersion,
    });
    return watch as Watch<Unstructured>;
  }

  create(object: Unstructured): StoredObject {
    const { log } = this.#store;
    const made = this.#make(object);
    const admitted = (this.#strategy.admit?.(made as Unstructured) ?? made) as AnyObject;
    this.#validate(admitted);
    if (log.get(this.#resource, keyOf(admitted)))
      throw alreadyExists(this.#strategy.resource, admitted.metadata.name);
    return log.put(this.#resource, admitted) as StoredObject;
  }

  /** Puts an object there as it is, status and metadata too; what its metadata lacks is made as for a create. */
  place(object: Unstructured): StoredObject {
    const made = this.#make(object);
    const admitted = this.#strategy.admit?.(made as Unstructured) ?? made;
    const { status = admitted.status, metadata } = object;
    return this.#store.log.put(this.#resource, {
      ...admitted,
      ...(status !== undefined && { status }),
      metadata: { ...made.metadata, ...metadata },
    }) as StoredObject;
  }

  update(object: Unstructured): StoredObject {
    const { before, after } = this.#beginWrite(object);
    return this.#write(before, { ...after, status: before.status });
  }

  updateStatus(object: Unstructured): StoredObject {
    const { before, after } = this.#beginWrite(object);
    return this.#write(before, { ...before, status: after.status });
  }

  delete(namespace: string, name: string, options: DeleteOptions = {}): StoredObject | undefined {
    const { log, clock } = this.#store;
    const object = this.get(namespace, name);
    this.#require(object, options.preconditions ?? {});
    const grace = this.#strategy.gracePeriodSeconds?.(object, options.gracePeriodSeconds) ?? 0;
    const left = markDeleted(object, grace, clock.now());
    if (!left) log.remove(this.#resource, keyOf(object));
    else if (!deepEqual(left, object)) log.put(this.#resource, left);
    return left as StoredObject | undefined;
  }

  /** Writes the state that a change of an object leads to, whatever the change is. */
  replace(namespace: string, name: string, change: (object: AnyObject) => AnyObject): void {
    this.#store.log.put(this.#resource, change(this.get(namespace, name)));
  }

  get #resource(): string {
    return this.#strategy.resource.resource;
  }

  #make(object: Unstructured): AnyObject {
    const { nextNumber, clock } = this.#store;
    return buildNewObject(this.#strategy.resource, object, nextNumber(), clock.now());
  }

  #selection(namespace: string, { labelSelector, fieldSelector }: ListOptions) {
    const selection = { labelSelector, fieldSelector };
    // Nonsense is refused even where there is nothing to select from.
    this.#store.matches({}, selection);
    return (object: AnyObject): boolean =>
      (namespace === '' || object.metadata.namespace === namespace) &&
      this.#store.matches(object, selection);
  }

  #beginWrite(object: Unstructured) {
    const { namespace = 'default', name = '' } = object.metadata ?? {};
    const { namespaced } = this.#strategy.resource;
    const before = this.get(namespaced ? namespace : '', name) as AnyObject;
    this.#require(before, object.metadata ?? {});
    return { before, after: copyObject(object) as AnyObject };
  }

  /** Throws 409 unless the object is still the one that is meant. */
  #require({ metadata }: AnyObject, meant: { uid?: string; resourceVersion?: string }): void {
    const { resource } = this.#strategy;
    if (meant.uid && meant.uid !== metadata.uid)
      throw conflict(
        resource,
        metadata.name,
        `Precondition failed: UID in precondition: ${meant.uid}, UID in object meta: ${metadata.uid}`,
      );
    if (meant.resourceVersion && meant.resourceVersion !== metadata.resourceVersion)
      throw conflict(resource, metadata.name);
  }

  /** Writes a difference, and only that. What the server alone sets stays as it was. */
  #write(before: AnyObject, after: AnyObject): StoredObject {
    const { log } = this.#store;
    const admitted = this.#strategy.admit?.(after as Unstructured, before as StoredObject) ?? after;
    const object = rewriteObject(this.#strategy.resource, before, admitted as AnyObject);
    this.#validate(object, before);
    if (deepEqual(object, before)) return before as StoredObject;
    const stored = log.put(this.#resource, object);
    if (isReleased(before, stored)) log.remove(this.#resource, keyOf(stored));
    return stored as StoredObject;
  }

  #validate(object: AnyObject, before?: AnyObject): void {
    const errors: FieldError[] = [
      ...(object.metadata.name ? [] : [nameless]),
      ...(this.#strategy.validate?.(object as Unstructured, before as StoredObject) ?? []),
    ];
    if (errors.length > 0) throw invalid(this.#strategy.resource, object.metadata.name, errors);
  }
}

const nameless: FieldError = {
  type: 'FieldValueRequired',
  field: 'metadata.name',
  detail: 'name or generateName is required',
};
