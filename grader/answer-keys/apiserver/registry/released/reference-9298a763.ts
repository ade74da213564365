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

/** An object as it is stored and handed out. */
type StoredObject = Stored<Unstructured>;

export interface RegistryOptions {
  /** etcd. Others write to it as well. */
  readonly store: KeyValueStore;
  readonly clock: Clock;
  readonly random: Random;
  /** Gives a uid that no object ever had. */
  readonly newUid: () => string;
  /** Which objects are meant by the selectors of `list` and `watch`. */
  readonly matches: ObjectMatcher;
}

/** The object that a request wants to change, and what the client believes about it. */
interface Target {
  readonly namespace: string;
  readonly name: string;
  /** Absent or empty: any. */
  readonly uid?: string | undefined;
  /** Absent or empty: any. */
  readonly resourceVersion?: string | undefined;
}

/**
 * All requests about one resource. It keeps nothing itself: what it knows is in etcd.
 *
 * Settled by: apiserver v0.32, pkg/registry/generic/registry/store.go and pkg/storage/etcd3/store.go.
 */
export class Registry implements ResourceRegistry {
  readonly #strategy: ResourceStrategy;
  readonly #options: RegistryOptions;

  constructor(strategy: ResourceStrategy, options: RegistryOptions) {
    this.#strategy = strategy;
    this.#options = options;
  }

  /** The latest state. Throws 404. */
  get(namespace: string, name: string): StoredObject {
    const { resource } = this.#strategy;
    const [kv] = this.#options.store.range(keyPrefix(resource, namespace) + name).kvs;
    if (!kv) throw notFound(resource, name);
    return decode(kv);
  }

  /** Writes an object if the last write of its key was at `revision` (0: if there is no such key). Else it gives undefined. */
  #write(object: Unstructured, revision: number): StoredObject | undefined {
    const { namespace, name } = object.metadata ?? {};
    const key = keyPrefix(this.#strategy.resource, namespace) + name;
    const answer = this.#options.store.txn({
      compare: [{ key, target: 'mod', result: '=', than: revision }],
      success: [operationFor(key, object)],
      failure: [],
    });
    if (!answer.succeeded) return undefined;
    return decode({ value: encode(object), modRevision: answer.revision });
  }

  /** Replaces what is stored by what `next` makes of it. Throws 404, 409 Conflict. */
  #change(target: Target, next: (stored: StoredObject) => Unstructured): StoredObject {
    for (;;) {
      const stored = this.get(target.namespace, target.name);
      const { uid, resourceVersion } = stored.metadata;
      const isOther = target.uid && target.uid !== uid;
      const isStale = target.resourceVersion && target.resourceVersion !== resourceVersion;
      if (isOther || isStale) throw conflict(this.#strategy.resource, target.name);
      const wanted = next(stored);
      if (deepEqual(wanted, stored)) return stored;
      const written = this.#write(wanted, Number(resourceVersion));
      // Another client was faster. The next round refuses a client that named a version, and decides anew for all others.
      if (written) return written;
    }
  }

  /** Replaces the status and nothing else. Throws 404, 409 Conflict, 422 Invalid. */
  updateStatus(object: Unstructured): StoredObject {
    return this.#change(targetOf(object), (stored) =>
      prepareObject(this.#strategy, { ...stored, status: object.status }, stored),
    );
  }

  /** What happens from a revision on. */
  watch(namespace = '', options: ResourceWatchOptions = {}): Watch<Unstructured> {
    const { resource } = this.#strategy;
    const { store } = this.#options;
    const { resourceVersion, allowWatchBookmarks = false } = options;
    const resumes = resourceVersion && resourceVersion !== '0';
    const list = resumes ? undefined : this.list(namespace, options);
    const since = Number(list?.metadata.resourceVersion ?? resourceVersion);
    const prefix = keyPrefix(resource, namespace);
    return new RegistryWatch({
      store,
      resource,
      watchId: store.watch(prefix, {
        rangeEnd: prefixEnd(prefix),
        startRevision: since + 1,
        prevKv: true,
      }),
      since,
      first: (list?.items ?? []).map((object) => ({ type: 'ADDED', object })),
      eventOf: (change) => this.#eventOf(change, options),
      hasBookmarks: allowWatchBookmarks,
    });
  }

  /** What a change in etcd means to a client that sees only the objects that match. Undefined: nothing. */
  #eventOf(
    { type, kv, prevKv }: KeyValueEvent,
    options: ResourceWatchOptions,
  ): WatchEvent<Unstructured> | undefined {
    const { matches } = this.#options;
    const { modRevision } = kv;
    const before = prevKv && decode({ value: prevKv.value, modRevision });
    const now = type === 'PUT' ? decode(kv) : undefined;
    const didMatch = before && matches(before, options);
    if (now && matches(now, options)) return { type: didMatch ? 'MODIFIED' : 'ADDED', object: now };
    return didMatch ? { type: 'DELETED', object: before } : undefined;
  }

  // Given, from here to the end of the file: `create` uses your `#write`, `update` and `delete` use your `#change`.

  /** Stores a new object. If a generated name is taken, it tries another one, 8 in all. Throws 409 AlreadyExists, 422 Invalid. */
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

  /** Replaces all but the status and what only the server sets. Throws 404, 409 Conflict, 422 Invalid. */
  update(object: Unstructured): StoredObject {
    return this.#change(targetOf(object), (stored) =>
      prepareObject(this.#strategy, keepServerFields(object, stored), stored),
    );
  }

  /** Deletes, or begins to. Gives the object that stays for now, undefined when it is gone. Throws 404, 409 Conflict. */
  delete(namespace: string, name: string, options: DeleteOptions = {}): StoredObject | undefined {
    const { gracePeriodSeconds, preconditions } = options;
    const left = this.#change({ ...preconditions, namespace, name }, (stored) => {
      const now = this.#options.clock.now();
      return markDeleted(this.#strategy, stored, { gracePeriodSeconds, now });
    });
    return isReleased(left) ? undefined : left;
  }

  /** The objects in the order of their keys, and the revision of the reading. Throws 410 Expired. */
  list(namespace = '', options: ListOptions = {}): KubernetesList<StoredObject> {
    const { resource } = this.#strategy;
    const { store, matches } = this.#options;
    const { apiVersion, kind } = resource;
    const isMeant = (kv: KeyValue) => matches(decode(kv), options);
    const { kvs, metadata } = readListPage(store, keyPrefix(resource, namespace), options, isMeant);
    return { apiVersion, kind: `${kind}List`, metadata, items: kvs.map(decode) };
  }
}

/** The beginning of all keys of a namespace, or of all namespaces when it is '': `/registry/pods/default/`, `/registry/pods/`. */
function keyPrefix({ resource, namespaced }: ApiResource, namespace: string | undefined): string {
  return `/registry/${resource}/${namespaced && namespace ? `${namespace}/` : ''}`;
}

/** An object as etcd holds it, without resourceVersion: that is the revision of the write, which nobody knows yet. */
function encode({ metadata = {}, ...object }: Unstructured): string {
  const { resourceVersion: _, ...stored } = metadata;
  return JSON.stringify({ ...object, metadata: stored });
}

/** The object that a key holds, or held. */
function decode({ value, modRevision }: Pick<KeyValue, 'value' | 'modRevision'>): StoredObject {
  const object = JSON.parse(value) as StoredObject;
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(modRevision) } };
}

/** What a write of an object does to its key: a put, or the deletion of an object that is being deleted and that nothing holds. */
function operationFor(key: string, object: Unstructured): RequestOp {
  return isReleased(object)
    ? { op: 'deleteRange', key }
    : { op: 'put', key, value: encode(object) };
}

/** The object that an update means. */
function targetOf({ metadata = {} }: Unstructured): Target {
  const { namespace, name = '', uid, resourceVersion } = metadata;
  return { namespace: namespace || 'default', name, uid, resourceVersion };
}

/** A name that begins with `base` and ends with five random characters, 63 at most in all. */
export function generatedName(base: string, random: Random): string {
  const letters = 'bcdfghjklmnpqrstvwxz2456789';
  const drawn = random.intn(letters.length ** 5);
  const suffix = [0, 1, 2, 3, 4].map(
    (i) => letters[Math.floor(drawn / letters.length ** i) % letters.length],
  );
  return base.slice(0, 58) + suffix.join('');
}
