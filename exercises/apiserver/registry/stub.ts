import {
  type ApiResource,
  alreadyExists,
  type Clock,
  conflict,
  type DeleteOptions,
  deepEqual,
  isReleased,
  type KeyValue,
  type KeyValueEvent,
  type KeyValueStore,
  type KubernetesList,
  keepServerFields,
  type ListOptions,
  markDeleted,
  NotImplemented,
  newObject,
  notFound,
  type ObjectMatcher,
  prefixEnd,
  prepareObject,
  type Random,
  RegistryWatch,
  type RequestOp,
  type ResourceRegistry,
  type ResourceStrategy,
  type ResourceWatchOptions,
  readListPage,
  type Stored,
  type Unstructured,
  type Watch,
  type WatchEvent,
} from 'course/kit';

/** An object as it's stored and returned. */
type StoredObject = Stored<Unstructured>;

export interface RegistryOptions {
  /** etcd. Other clients write to it too. */
  readonly store: KeyValueStore;
  readonly clock: Clock;
  readonly random: Random;
  /** Returns a uid that has never been used. */
  readonly newUid: () => string;
  /** Returns whether an object matches the selectors passed to `list` or `watch`. */
  readonly matches: ObjectMatcher;
}

/** The object that a request wants to change, and the client's preconditions. */
interface Target {
  readonly namespace: string;
  readonly name: string;
  /** Missing or empty matches any. */
  readonly uid?: string | undefined;
  /** Missing or empty matches any. */
  readonly resourceVersion?: string | undefined;
}

/**
 * Handles all requests for one resource. It keeps no state of its own: everything is in etcd.
 *
 * Upstream: apiserver v0.32, pkg/registry/generic/registry/store.go and pkg/storage/etcd3/store.go.
 */
export class Registry implements ResourceRegistry {
  readonly #strategy: ResourceStrategy;
  readonly #options: RegistryOptions;

  constructor(strategy: ResourceStrategy, options: RegistryOptions) {
    this.#strategy = strategy;
    this.#options = options;
  }

  /** Returns the object's latest state. Throws 404. */
  get(namespace: string, name: string): StoredObject {
    // TODO step 1, Create and get (rule 1).
    throw new NotImplemented('step 1: get');
  }

  /** Writes an object if its key was last written at `revision` (0: if the key doesn't exist). Otherwise, returns undefined. */
  #write(object: Unstructured, revision: number): StoredObject | undefined {
    // TODO step 1, Create and get (rules 2 and 3).
    throw new NotImplemented('step 1: #write');
  }

  /** Replaces the stored object with the result of `next`. Throws 404, 409 Conflict. */
  #change(target: Target, next: (stored: StoredObject) => Unstructured): StoredObject {
    // TODO step 2, Update (rules 4 to 6).
    throw new NotImplemented('step 2: #change');
  }

  /** Replaces the status and nothing else. Throws 404, 409 Conflict, 422 Invalid. */
  updateStatus(object: Unstructured): StoredObject {
    // TODO step 3, Status (rule 7): `update`, below, is almost the same.
    throw new NotImplemented('step 3: updateStatus');
  }

  /** Reports the changes after a revision. */
  watch(namespace = '', options: ResourceWatchOptions = {}): Watch<Unstructured> {
    // TODO step 4, Watch (rules 8 to 10): open an etcd watcher and return a RegistryWatch that reads from it.
    throw new NotImplemented('step 4: watch');
  }

  /** Converts an etcd change to an event for a client that only sees matching objects. Returns undefined for no event. */
  #eventOf(
    { type, kv, prevKv }: KeyValueEvent,
    options: ResourceWatchOptions,
  ): WatchEvent<Unstructured> | undefined {
    // TODO step 4, Watch (rules 11 and 12). Pass this method to the RegistryWatch.
    throw new NotImplemented('step 4: #eventOf');
  }

  // Provided, from here to the end of the file: `create` uses your `#write`, and `update` and `delete` use your `#change`.

  /** Stores a new object, trying up to 8 generated names until one is free. Throws 409 AlreadyExists, 422 Invalid. */
  create(object: Unstructured): StoredObject {
    const { resource } = this.#strategy;
    const { clock, random, newUid } = this.#options;
    const { name: sentName, generateName } = object.metadata ?? {};
    for (let attempt = 1; ; attempt++) {
      const name = sentName || (generateName && generatedName(generateName, random));
      const fresh = newObject(resource, object, { name, uid: newUid(), now: clock.now() });
      const prepared = prepareObject(this.#strategy, fresh);
      const written = this.#write(prepared, 0);
      if (written) return written;
      if (sentName || !generateName || attempt === 8)
        throw alreadyExists(resource, prepared.metadata?.name ?? '');
    }
  }

  /** Replaces everything except the status and the fields that only the server sets. Throws 404, 409 Conflict, 422 Invalid. */
  update(object: Unstructured): StoredObject {
    return this.#change(targetOf(object), (stored) =>
      prepareObject(this.#strategy, keepServerFields(object, stored), stored),
    );
  }

  /** Deletes an object, or starts to. Returns it if it remains for now, or undefined if it's gone. Throws 404, 409 Conflict. */
  delete(namespace: string, name: string, options: DeleteOptions = {}): StoredObject | undefined {
    const { gracePeriodSeconds, preconditions } = options;
    const left = this.#change({ ...preconditions, namespace, name }, (stored) => {
      const now = this.#options.clock.now();
      return markDeleted(this.#strategy, stored, { gracePeriodSeconds, now });
    });
    return isReleased(left) ? undefined : left;
  }

  /** Returns the objects in key order, with the revision they were read at. Throws 410 Expired. */
  list(namespace = '', options: ListOptions = {}): KubernetesList<StoredObject> {
    const { resource } = this.#strategy;
    const { store, matches } = this.#options;
    const { apiVersion, kind } = resource;
    const isMeant = (kv: KeyValue) => matches(decode(kv), options);
    const { kvs, metadata } = readListPage(store, keyPrefix(resource, namespace), options, isMeant);
    return { apiVersion, kind: `${kind}List`, metadata, items: kvs.map(decode) };
  }
}

/** The key prefix for a namespace, or for all namespaces if it's '': `/registry/pods/default/`, `/registry/pods/`. */
function keyPrefix({ resource, namespaced }: ApiResource, namespace: string | undefined): string {
  return `/registry/${resource}/${namespaced && namespace ? `${namespace}/` : ''}`;
}

/** Serializes an object for etcd, without its resourceVersion: that's the write's revision, which isn't known yet. */
function encode({ metadata = {}, ...object }: Unstructured): string {
  const { resourceVersion: _, ...stored } = metadata;
  return JSON.stringify({ ...object, metadata: stored });
}

/** Parses the object that a key holds or used to hold. */
function decode({ value, modRevision }: Pick<KeyValue, 'value' | 'modRevision'>): StoredObject {
  const object = JSON.parse(value) as StoredObject;
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(modRevision) } };
}

/** The etcd operation that writes an object: a put, or a delete if it's being deleted and nothing holds it back. */
function operationFor(key: string, object: Unstructured): RequestOp {
  return isReleased(object)
    ? { op: 'deleteRange', key }
    : { op: 'put', key, value: encode(object) };
}

/** Identifies the object that an update refers to. */
function targetOf({ metadata = {} }: Unstructured): Target {
  const { namespace, name = '', uid, resourceVersion } = metadata;
  return { namespace: namespace || 'default', name, uid, resourceVersion };
}

/** Appends five random characters to `base`, for at most 63 in total. */
export function generatedName(base: string, random: Random): string {
  const letters = 'bcdfghjklmnpqrstvwxz2456789';
  const drawn = random.intn(letters.length ** 5);
  const suffix = [0, 1, 2, 3, 4].map(
    (i) => letters[Math.floor(drawn / letters.length ** i) % letters.length],
  );
  return base.slice(0, 58) + suffix.join('');
}
