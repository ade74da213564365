import type { ApiStatus, KubernetesList, KubernetesObject, Stored } from './kubernetes.ts';

/**
 * Options for a list request.
 * See the API concepts page, "Resource versions" and "Retrieving large results sets in chunks".
 */
export interface ListOptions {
  /**
   * A label selector, such as `app=web,tier!=db`. If empty or absent, it selects everything. An
   * invalid selector causes ApiError 400.
   */
  labelSelector?: string;
  /** A field selector, such as `status.phase=Running` or `metadata.name=web`. */
  fieldSelector?: string;
  /**
   * How fresh the result must be. Absent or '' requests the latest state, and '0' accepts any state
   * that the server has available. Any other value requests a state at least that new, and can't be
   * combined with `continue`.
   */
  resourceVersion?: string;
  /**
   * `Exact` requests the state at exactly that resourceVersion, and causes ApiError 410 Expired if
   * it's been compacted.
   */
  resourceVersionMatch?: 'Exact' | 'NotOlderThan';
  /**
   * The maximum number of items to return. Use the response's `metadata.continue` to fetch the
   * rest. If absent or 0, there is no limit.
   */
  limit?: number;
  /**
   * A token that continues an earlier list at the revision of its first page. Causes ApiError 410
   * Expired if that revision has been compacted.
   */
  continue?: string;
}

/** Options for a watch request. */
export interface ResourceWatchOptions {
  labelSelector?: string;
  fieldSelector?: string;
  /**
   * Reports the events after this revision, which comes from a list. If it's absent, '' or '0', the
   * watch starts with an ADDED event for every existing object, in no particular order, and then
   * reports changes. If it has been compacted, see ERROR in WatchEvent.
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

/** An object was modified. The event carries its new state. */
export interface ModifiedEvent<T extends KubernetesObject> {
  type: 'MODIFIED';
  object: Stored<T>;
}

/**
 * An object was deleted or stopped matching the selector. The event carries its last matching
 * state, with the resourceVersion of the change that removed it.
 */
export interface DeletedEvent<T extends KubernetesObject> {
  type: 'DELETED';
  object: Stored<T>;
}

/**
 * Marks that there are no further events up to this revision. Only the object's resourceVersion is
 * meaningful.
 */
export interface BookmarkEvent {
  type: 'BOOKMARK';
  object: { kind?: string; apiVersion?: string; metadata: { resourceVersion: string } };
}

/**
 * The final event of a watch that can't continue. Code 410 (Expired or Gone) means that the
 * revision has been compacted, so list again. For any other code, watch again from the last
 * revision you saw.
 */
export interface ErrorEvent {
  type: 'ERROR';
  object: ApiStatus;
}

/**
 * A watch event, sent as one line on the wire. Use `type` to tell the variants apart.
 * Upstream: apimachinery pkg/watch/watch.go and the API concepts page, "Efficient detection of changes".
 */
export type WatchEvent<T extends KubernetesObject = KubernetesObject> =
  | AddedEvent<T>
  | ModifiedEvent<T>
  | DeletedEvent<T>
  | BookmarkEvent
  | ErrorEvent;

/**
 * An open watch, which you poll by calling `drain`. No event is lost or duplicated, no matter how
 * long you wait between calls. The caller owns the events.
 */
export interface Watch<T extends KubernetesObject = KubernetesObject> {
  /**
   * Returns the events since the last call, oldest first, or [] if there are none. Never throws:
   * errors arrive as ERROR events.
   */
  drain(): WatchEvent<T>[];
  /**
   * Reports whether the watch has ended and all its events have been drained. A watch ends after an
   * ERROR, after `stop`, or when the server closes the stream, which real servers do every few
   * minutes. A closed stream isn't an error, so watch again from the last revision you saw.
   */
  ended(): boolean;
  /** Stops the watch and discards any undrained events. Calling it again does nothing. */
  stop(): void;
}

/**
 * The two calls that an informer needs, for one resource in one namespace or all of them. `list`
 * returns the current objects and their revision, and `watch` reports every change since that
 * revision, with no gaps.
 * Upstream: client-go tools/cache/listwatch.go and reflector.go.
 */
export interface ListWatcher<T extends KubernetesObject = KubernetesObject> {
  /**
   * Returns the objects in no particular order, with the revision they were read at in
   * `metadata.resourceVersion`. The caller owns the list. Throws ApiError on failure.
   */
  list(options?: ListOptions): KubernetesList<Stored<T>>;
  /**
   * Starts a watch. Throws ApiError if the request is malformed (400) or denied (401, 403), but not
   * if the revision has been compacted.
   */
  watch(options: ResourceWatchOptions): Watch<T>;
}
