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
import { copyObject } from '#apimachinery';
import { applyUpdate, isReleased } from './apply-update.ts';
import { markDeleted } from './deletion.ts';
import { buildNewObject } from './new-object.ts';
import type { AnyObject, ObjectLog } from './object-log.ts';
import { ObjectWatch } from './object-watch.ts';

type StoredObject = Stored<Unstructured>;

/** The state that all of a server's registries share: the log, the clock and a counter. */
export interface ObjectStore {
  readonly log: ObjectLog;
  readonly clock: Clock;
  readonly matches: ObjectMatcher;
  /** Returns 1, 2, 3 and so on, for building uids and generated names. */
  readonly nextNumber: () => number;
}

/**
 * The in-memory storage for one resource type. It implements the apiserver's verbs on a shared
 * ObjectLog, and its strategy supplies the type's defaulting and validation. It needs neither etcd
 * nor any of the components that learners build.
 */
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
    const items = log.list(this.#resource, this.#createFilter(namespace, options));
    return { metadata: { resourceVersion: log.revision }, items: items as StoredObject[] };
  }

  watch(namespace = '', options: ResourceWatchOptions = {}): Watch<Unstructured> {
    const { resourceVersion = '' } = options;
    const matches = this.#createFilter(namespace, options);
    const watch = new ObjectWatch(this.#store.log, {
      resource: this.#resource,
      matches,
      resourceVersion,
    });
    return watch as Watch<Unstructured>;
  }

  create(object: Unstructured): StoredObject {
    const { log } = this.#store;
    const created = this.#build(object);
    const admitted = (this.#strategy.admit?.(created as Unstructured) ?? created) as AnyObject;
    this.#validate(admitted);
    if (log.get(this.#resource, keyOf(admitted)))
      throw alreadyExists(this.#strategy.resource, admitted.metadata.name);
    return log.put(this.#resource, admitted) as StoredObject;
  }

  /**
   * Seeds an object as is, including its status and metadata. Missing metadata is filled in as for
   * a create.
   */
  seed(object: Unstructured): StoredObject {
    const created = this.#build(object);
    const admitted = this.#strategy.admit?.(created as Unstructured) ?? created;
    const { status = admitted.status, metadata } = object;
    return this.#store.log.put(this.#resource, {
      ...admitted,
      ...(status !== undefined && { status }),
      metadata: { ...created.metadata, ...metadata },
    }) as StoredObject;
  }

  update(object: Unstructured): StoredObject {
    const { before, after } = this.#prepareWrite(object);
    return this.#write(before, { ...after, status: before.status });
  }

  updateStatus(object: Unstructured): StoredObject {
    const { before, after } = this.#prepareWrite(object);
    return this.#write(before, { ...before, status: after.status });
  }

  delete(namespace: string, name: string, options: DeleteOptions = {}): StoredObject | undefined {
    const { log, clock } = this.#store;
    const object = this.get(namespace, name);
    this.#checkPreconditions(object, options.preconditions ?? {});
    const grace = this.#strategy.gracePeriodSeconds?.(object, options.gracePeriodSeconds) ?? 0;
    const marked = markDeleted(object, grace, clock.now());
    if (!marked) log.remove(this.#resource, keyOf(object));
    else if (!deepEqual(marked, object)) log.put(this.#resource, marked);
    return marked as StoredObject | undefined;
  }

  /** Replaces an object with the result of `change`, without validation. */
  replace(namespace: string, name: string, change: (object: AnyObject) => AnyObject): void {
    this.#store.log.put(this.#resource, change(this.get(namespace, name)));
  }

  get #resource(): string {
    return this.#strategy.resource.resource;
  }

  #build(object: Unstructured): AnyObject {
    const { nextNumber, clock } = this.#store;
    return buildNewObject(this.#strategy.resource, object, nextNumber(), clock.now());
  }

  #createFilter(namespace: string, { labelSelector, fieldSelector }: ListOptions) {
    const selection = { labelSelector, fieldSelector };
    // Reject an invalid selector even if there are no objects to match.
    this.#store.matches({}, selection);
    return (object: AnyObject): boolean =>
      (namespace === '' || object.metadata.namespace === namespace) &&
      this.#store.matches(object, selection);
  }

  #prepareWrite(object: Unstructured) {
    const { namespace = 'default', name = '' } = object.metadata ?? {};
    const { namespaced } = this.#strategy.resource;
    const before = this.get(namespaced ? namespace : '', name) as AnyObject;
    this.#checkPreconditions(before, object.metadata ?? {});
    return { before, after: copyObject(object) as AnyObject };
  }

  /** Throws ApiError 409 unless the object has the expected uid and resourceVersion. */
  #checkPreconditions(
    { metadata }: AnyObject,
    expected: { uid?: string; resourceVersion?: string },
  ): void {
    const { resource } = this.#strategy;
    if (expected.uid && expected.uid !== metadata.uid)
      throw conflict(
        resource,
        metadata.name,
        `Precondition failed: UID in precondition: ${expected.uid}, UID in object meta: ${metadata.uid}`,
      );
    if (expected.resourceVersion && expected.resourceVersion !== metadata.resourceVersion)
      throw conflict(resource, metadata.name);
  }

  /** Writes the object only if it has changed. Server-owned fields keep their values. */
  #write(before: AnyObject, after: AnyObject): StoredObject {
    const { log } = this.#store;
    const admitted = this.#strategy.admit?.(after as Unstructured, before as StoredObject) ?? after;
    const object = applyUpdate(this.#strategy.resource, before, admitted as AnyObject);
    this.#validate(object, before);
    if (deepEqual(object, before)) return before as StoredObject;
    const stored = log.put(this.#resource, object);
    if (isReleased(before, stored)) log.remove(this.#resource, keyOf(stored));
    return stored as StoredObject;
  }

  #validate(object: AnyObject, before?: AnyObject): void {
    const errors: FieldError[] = [
      ...(object.metadata.name ? [] : [missingNameError]),
      ...(this.#strategy.validate?.(object as Unstructured, before as StoredObject) ?? []),
    ];
    if (errors.length > 0) throw invalid(this.#strategy.resource, object.metadata.name, errors);
  }
}

const missingNameError: FieldError = {
  type: 'FieldValueRequired',
  field: 'metadata.name',
  detail: 'name or generateName is required',
};
