import {
  ApiError,
  type KubernetesList,
  keyOf,
  type ListWatcher,
  type Pod,
  type ResourceWatchOptions,
  type Stored,
  splitKey,
  type Watch,
  type WatchEvent,
} from 'course/kit';

/** Builds a minimal Pod that fits on one line of a failure message. */
export function createPod(key: string, revision: number, uid?: string): Stored<Pod> {
  const { namespace, name } = splitKey(key);
  const metadata = { ...(namespace && { namespace }), name, resourceVersion: String(revision) };
  return { metadata: { ...metadata, ...(uid && { uid }) } } as Stored<Pod>;
}

const reasons: Readonly<Record<number, string>> = {
  404: 'NotFound',
  409: 'Conflict',
  410: 'Expired',
};

/** Builds the API error for an HTTP status code. */
export function createApiError(code: number): ApiError {
  return new ApiError({ code, reason: reasons[code] ?? 'InternalError' });
}

/**
 * A fake API server for list and watch. It keeps a history of events and lets tests break its
 * watches.
 */
export class FakeServer implements ListWatcher<Pod> {
  #revision = 0;
  #compactedRevision = 0;
  readonly #objects = new Map<string, Stored<Pod>>();
  readonly #history: { revision: number; event: WatchEvent<Pod> }[] = [];
  #watches: ServerWatch[] = [];

  /** Creates or updates an object. */
  put(key: string, uid?: string): void {
    this.putObject(createPod(key, this.#revision + 1, uid));
  }

  /**
   * Creates or updates a complete object, and adopts its resourceVersion as the server's revision.
   */
  putObject(object: Stored<Pod>): void {
    const key = keyOf(object);
    const type = this.#objects.has(key) ? 'MODIFIED' : 'ADDED';
    this.#revision = Number(object.metadata.resourceVersion);
    this.#objects.set(key, object);
    this.#record({ type, object });
  }

  /** Deletes an object if it exists. */
  remove(key: string): void {
    if (this.#objects.delete(key))
      this.#record({ type: 'DELETED', object: createPod(key, ++this.#revision) });
  }

  /** Sends events to open watches, bypassing the history. Learners see this name in call logs. */
  tell(...events: WatchEvent<Pod>[]): void {
    for (const watch of this.#watches) watch.pending.push(...events);
  }

  /** Closes all watches. Changes made before `reconnect` will never be delivered as events. */
  disconnect(): void {
    for (const watch of this.#watches) watch.closed = true;
    this.#watches = [];
  }

  /** Compacts the history, so a client has to relist to learn what it missed. */
  reconnect(): void {
    this.#compactedRevision = this.#revision;
  }

  list(): KubernetesList<Stored<Pod>> {
    const items = [...this.#objects.values()].map((object) => structuredClone(object));
    return { metadata: { resourceVersion: String(this.#revision) }, items };
  }

  watch({ resourceVersion = '' }: ResourceWatchOptions): Watch<Pod> {
    const from = Number(resourceVersion);
    const watch = new ServerWatch();
    if (from < this.#compactedRevision) {
      watch.pending.push({ type: 'ERROR', object: createApiError(410).status });
      watch.closed = true;
      return watch;
    }
    const missed = this.#history.filter(({ revision }) => revision > from);
    watch.pending.push(...missed.map(({ event }) => event));
    this.#watches.push(watch);
    return watch;
  }

  /** Returns the sorted keys and revisions of all objects. */
  describe(): string[] {
    return describePods([...this.#objects.values()]);
  }

  #record(event: WatchEvent<Pod>): void {
    this.#history.push({ revision: this.#revision, event });
    this.tell(event);
  }
}

class ServerWatch implements Watch<Pod> {
  pending: WatchEvent<Pod>[] = [];
  closed = false;

  drain(): WatchEvent<Pod>[] {
    return this.pending.splice(0).map((event) => structuredClone(event));
  }

  ended(): boolean {
    return this.closed && this.pending.length === 0;
  }

  stop(): void {
    this.closed = true;
    this.pending = [];
  }
}

/** Describes each Pod, in sorted order. */
export function describePods(objects: readonly Stored<Pod>[]): string[] {
  return objects.map(describePod).sort();
}

/** Describes a Pod as its key and revision: `d/a version 3`. */
export function describePod(object: Stored<Pod>): string {
  return `${keyOf(object)} version ${object.metadata.resourceVersion}`;
}
