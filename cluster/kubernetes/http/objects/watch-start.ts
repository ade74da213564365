import type { KubernetesList, ResourceWatchOptions, Stored, WatchEvent } from 'course/kit';
import type { ApiCall } from '../api-call.ts';
import { requireValidWatchOptions } from '../options/list-options.ts';
import { readSelectors } from '../options/read-selectors.ts';
import { parseQueryFlag } from '../query-flag.ts';
import { listFresh } from './list-fresh.ts';

/** A watch's initial events, and the options to continue from there. */
export interface WatchStart {
  /** Events for the existing objects, if the client requested them. */
  readonly initialEvents: readonly WatchEvent[];
  /** Options for the registry watch that delivers all later events. */
  readonly watchOptions: ResourceWatchOptions;
}

/**
 * Determines where a watch starts. Without a resourceVersion, or with `sendInitialEvents`, it's a
 * streaming list: the existing objects come first, then a bookmark, then live events. Throws
 * ApiError 422 or 504.
 * Upstream: apimachinery pkg/apis/meta/internalversion/defaults.go, and apiserver
 * pkg/storage/cacher/cacher.go, Watch.
 */
export function resolveWatchStart(call: ApiCall): WatchStart {
  const { query, info } = call;
  requireValidWatchOptions(query);
  const allowWatchBookmarks = parseQueryFlag(query.get('allowWatchBookmarks'));
  // A path such as `/api/v1/watch/namespaces/default/pods/web` watches a single object.
  const nameSelector = info.name && { fieldSelector: `metadata.name=${info.name}` };
  const selection = { ...readSelectors(query), ...nameSelector };
  const requestedVersion = query.get('resourceVersion') ?? '';
  const acceptsAnyVersion = requestedVersion === '' || requestedVersion === '0';
  const sendsInitialEvents = query.has('sendInitialEvents')
    ? parseQueryFlag(query.get('sendInitialEvents'))
    : acceptsAnyVersion;
  const watchOptions = { ...selection, allowWatchBookmarks, resourceVersion: requestedVersion };
  if (!sendsInitialEvents && !acceptsAnyVersion) return { initialEvents: [], watchOptions };
  const list = listFresh(call, { ...selection, resourceVersion: requestedVersion });
  const { resourceVersion } = list.metadata;
  return {
    initialEvents: sendsInitialEvents ? toInitialEvents(call, list) : [],
    watchOptions: { ...watchOptions, resourceVersion },
  };
}

function toInitialEvents(call: ApiCall, list: KubernetesList<Stored>): WatchEvent[] {
  const added = list.items.map((object) => ({ type: 'ADDED', object }) as const);
  if (parseQueryFlag(call.query.get('allowWatchBookmarks')))
    return [...added, createEndBookmark(call, list)];
  // An interrupted watch resumes from the last event it sent, so the newest change must come last.
  return added.sort((a, b) => revisionOf(a.object) - revisionOf(b.object));
}

function revisionOf({ metadata }: Stored): number {
  return Number(metadata.resourceVersion);
}

/** Creates the bookmark that marks the end of the initial events. */
function createEndBookmark({ resource }: ApiCall, list: KubernetesList): WatchEvent {
  const { apiVersion, kind } = resource;
  const { resourceVersion } = list.metadata;
  const metadata = { resourceVersion, annotations: { 'k8s.io/initial-events-end': 'true' } };
  return { type: 'BOOKMARK', object: { kind, apiVersion, metadata } };
}
