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

/** An object with little in it, so that a learner can read it in a line: `d/a` at revision 3. */
export function makePod(key: string, revision: number, uid?: string): Stored<Pod> {
  const { namespace, name } = splitKey(key);
  const metadata = { ...(namespace && { namespace }), name, resourceVersion: String(revision) };
  return { metadata: { ...metadata, ...(uid && { uid }) } } as Stored<Pod>;
}

const reasons: Readonly<Record<number, string>> = {
  404: 'NotFound',
  409: 'Conflict',
  410: 'Expired',
};

/** What an apiserver says when it fails. */
export function makeError(code: number): ApiError {
  return new ApiError({ code, reason: reasons[code] ?? 'InternalError' });
}

/** The apiserver's part of list and watch: a history of events, and watches that read it. Tests cut the watches. */
export class Server implements ListWatcher<Pod> {
  #revision = 0;
  #compacted = 0;
  readonly #objects = new Map<string, Stored<Pod>>();
  readonly #history: { revision: number; event: WatchEvent<Pod> }[] = [];
  #watches: ServerWatch[] = [];

  /** Creates or changes an object. */
  put(key: string, uid?: string): void {
    this.putObject(makePod(key, this.#revision + 1, uid));
  }

  /** The same for a whole object, whose revision becomes that of the server. */
  putObject(object: Stored<Pod>): void {
    const key = keyOf(object);
    const type = this.#objects.has(key) ? 'MODIFIED' : 'ADDED';
    this.#revision = Number(object.metadata.resourceVersion);
    this.#objects.set(key, object);
    this.#record({ type, object });
  }

  /** Deletes an object, if there is one. */
  remove(key: string): void {
    if (this.#objects.delete(key))
      this.#record({ type: 'DELETED', object: makePod(key, ++this.#revision) });
  }

  /** Tells running watches something that is in no history. */
  tell(...events: WatchEvent<Pod>[]): void {
    for (const watch of this.#watches) watch.pending.push(...events);
  }

  /** The connection breaks: running watches end, and what happens until `reconnect` is never told. */
  disconnect(): void {
    for (const watch of this.#watches) watch.closed = true;
    this.#watches = [];
  }

  /** From now on only a new list can tell what happened before. */
  reconnect(): void {
    this.#compacted = this.#revision;
  }

  list(): KubernetesList<Stored<Pod>> {
    const items = [...this.#objects.values()].map((object) => structuredClone(object));
    return { metadata: { resourceVersion: String(this.#revision) }, items };
  }

  watch({ resourceVersion = '' }: ResourceWatchOptions): Watch<Pod> {
    const from = Number(resourceVersion);
    const watch = new ServerWatch();
    if (from < this.#compacted) {
      watch.pending.push({ type: 'ERROR', object: makeError(410).status });
      watch.closed = true;
      return watch;
    }
    const missed = this.#history.filter(({ revision }) => revision > from);
    watch.pending.push(...missed.map(({ event }) => event));
    this.#watches.push(watch);
    return watch;
  }

  /** The keys and revisions of what there is, sorted. */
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

/** `d/a version 3` for each object, sorted. */
export function describePods(objects: readonly Stored<Pod>[]): string[] {
  return objects.map(describePod).sort();
}

/** `d/a version 3`. */
export function describePod(object: Stored<Pod>): string {
  return `${keyOf(object)} version ${object.metadata.resourceVersion}`;
}
