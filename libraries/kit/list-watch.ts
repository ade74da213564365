import type { ApiStatus, KubernetesList, KubernetesObject, Stored } from './kubernetes.ts';

/** Options for a list request. See the API concepts page, "Resource versions" and "Retrieving large results sets in chunks". */
export interface ListOptions {
  /** For example, `app=web,tier!=db`. If empty or absent, selects everything. If invalid, causes ApiError 400. */
  labelSelector?: string;
  /** A field selector, such as `status.phase=Running` or `metadata.name=web`. */
  fieldSelector?: string;
  /**
   * Absent or '' reads the latest state, and '0' any available state. Any other value reads a state at least that new, and
   * can't be used with `continue`.
   */
  resourceVersion?: string;
  /** `Exact` reads at exactly that resourceVersion, with ApiError 410 Expired if it's compacted. */
  resourceVersionMatch?: 'Exact' | 'NotOlderThan';
  /** The page size. Use the response's `metadata.continue` for the rest. Absent or 0 means no limit. */
  limit?: number;
  /** Continues a list at its first page's revision. Causes ApiError 410 Expired if that's compacted. */
  continue?: string;
}

/** Options for a watch request. */
export interface ResourceWatchOptions {
  labelSelector?: string;
  fieldSelector?: string;
  /**
   * Starts after this revision, taken from a list. If absent, '' or '0', starts with an ADDED for every existing object, in
   * any order. If it's compacted, see ERROR in WatchEvent.
   */
  resourceVersion?: string;
  /** Requests occasional BOOKMARK events, so that an idle watch has a recent revision to resume from. */
  allowWatchBookmarks?: boolean;
}

/** An object was created or started matching the selector. It carries the revision of that change. */
export interface AddedEvent<T extends KubernetesObject> {
  type: 'ADDED';
  object: Stored<T>;
}

/** An object changed to this new state. */
export interface ModifiedEvent<T extends KubernetesObject> {
  type: 'MODIFIED';
  object: Stored<T>;
}

/**
 * An object was deleted or stopped matching the selector. This is its last matching state, with the resourceVersion of the
 * removal.
 */
export interface DeletedEvent<T extends KubernetesObject> {
  type: 'DELETED';
  object: Stored<T>;
}

/** Marks that there are no further events up to this revision. Only the object's resourceVersion is meaningful. */
export interface BookmarkEvent {
  type: 'BOOKMARK';
  object: { kind?: string; apiVersion?: string; metadata: { resourceVersion: string } };
}

/**
 * The last event of a failed watch. Code 410 (Expired or Gone) means that the revision is compacted, so list again.
 * Otherwise, watch again from the last revision seen.
 */
export interface ErrorEvent {
  type: 'ERROR';
  object: ApiStatus;
}

/**
 * A watch event, one line on the wire. Check `type` for the variant.
 * Upstream: apimachinery pkg/watch/watch.go and the API concepts page, "Efficient detection of changes".
 */
export type WatchEvent<T extends KubernetesObject = KubernetesObject> =
  AddedEvent<T> | ModifiedEvent<T> | DeletedEvent<T> | BookmarkEvent | ErrorEvent;

/**
 * An open watch, which you poll by calling `drain`. No event is lost or duplicated, no matter how long you wait between
 * calls. The caller owns the events.
 */
export interface Watch<T extends KubernetesObject = KubernetesObject> {
  /** Returns the events since the last call, oldest first, or [] if there are none. Never throws: errors arrive as ERROR events. */
  drain(): WatchEvent<T>[];
  /**
   * Reports whether the watch has ended and been drained. It ends after an ERROR or `stop`, or when the server closes the
   * stream, as real ones do every few minutes. That last case isn't an error, so watch again from the last revision seen.
   */
  ended(): boolean;
  /** Stops the watch and discards any undrained events. Calling it again does nothing. */
  stop(): void;
}

/**
 * The two calls that an informer needs, for one resource in one namespace or all of them. `list` returns the current
 * objects and their revision, and `watch` reports every change since that revision, with no gaps.
 * Upstream: client-go tools/cache/listwatch.go and reflector.go.
 */
export interface ListWatcher<T extends KubernetesObject = KubernetesObject> {
  /**
   * Returns the objects in any order, with their revision in `metadata.resourceVersion`. The caller owns the list. May
   * throw ApiError.
   */
  list(options?: ListOptions): KubernetesList<Stored<T>>;
  /**
   * Starts a watch. Throws ApiError if the request is malformed (400) or denied (401, 403), but not if the revision has
   * been compacted.
   */
  watch(options: ResourceWatchOptions): Watch<T>;
}
