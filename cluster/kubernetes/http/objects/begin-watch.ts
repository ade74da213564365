import type { KubernetesList, ResourceWatchOptions, Stored, WatchEvent } from 'course/kit';
import type { ApiCall } from '../api-call.ts';
import { checkWatchOptions } from '../options/list-options.ts';
import { readSelection } from '../options/read-selection.ts';
import { isTrue } from '../query-flag.ts';
import { listFresh } from './list-fresh.ts';

/** With what a watch begins, and how it goes on. */
export interface Beginning {
  /** What there is already, if the client wants to hear it. */
  readonly first: readonly WatchEvent[];
  /** What the registry watches for all that happens later. */
  readonly rest: ResourceWatchOptions;
}

/**
 * Finds out where a watch begins. One that names no revision, or says `sendInitialEvents`, is a list and a watch in one: first
 * all objects, then a bookmark that ends them, then what happens. Throws ApiError 422 and 504.
 * Upstream: apimachinery pkg/apis/meta/internalversion/defaults.go, and apiserver pkg/storage/cacher/cacher.go, Watch.
 */
export function beginWatch(call: ApiCall): Beginning {
  const { query, info } = call;
  checkWatchOptions(query);
  const allowWatchBookmarks = isTrue(query.get('allowWatchBookmarks'));
  // `/api/v1/watch/namespaces/default/pods/web` names one object.
  const named = info.name && { fieldSelector: `metadata.name=${info.name}` };
  const selection = { ...readSelection(query), ...named };
  const asked = query.get('resourceVersion') ?? '';
  const isAnywhere = asked === '' || asked === '0';
  const hasList = query.has('sendInitialEvents')
    ? isTrue(query.get('sendInitialEvents'))
    : isAnywhere;
  const rest = { ...selection, allowWatchBookmarks, resourceVersion: asked };
  if (!hasList && !isAnywhere) return { first: [], rest };
  const list = listFresh(call, { ...selection, resourceVersion: asked });
  const { resourceVersion } = list.metadata;
  return { first: hasList ? tellList(call, list) : [], rest: { ...rest, resourceVersion } };
}

function tellList(call: ApiCall, list: KubernetesList<Stored>): WatchEvent[] {
  const added = list.items.map((object) => ({ type: 'ADDED', object }) as const);
  if (isTrue(call.query.get('allowWatchBookmarks'))) return [...added, endList(call, list)];
  // A watch that is interrupted goes on after the last line that was sent, so that must be the latest change.
  return added.sort((a, b) => revisionOf(a.object) - revisionOf(b.object));
}

function revisionOf({ metadata }: Stored): number {
  return Number(metadata.resourceVersion);
}

/** The bookmark behind the last object. */
function endList({ resource }: ApiCall, list: KubernetesList): WatchEvent {
  const { apiVersion, kind } = resource;
  const { resourceVersion } = list.metadata;
  const metadata = { resourceVersion, annotations: { 'k8s.io/initial-events-end': 'true' } };
  return { type: 'BOOKMARK', object: { kind, apiVersion, metadata } };
}
