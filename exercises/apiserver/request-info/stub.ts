import {
  type APIResource,
  type APIResourceList,
  NotImplemented,
  noResource,
  type RequestInfo,
  readUrl,
  selectedName,
} from 'course/kit';

/** What the names in a path mean. A text is '' if the path does not have it. */
export type PathNames = Pick<RequestInfo, 'namespace' | 'resource' | 'name' | 'subresource'>;

/**
 * Reads the part of a path that follows the version: `['pods', 'web']`.
 *
 * Upstream: apiserver v0.32, pkg/endpoints/request/requestinfo.go, NewRequestInfo.
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/endpoints/request/requestinfo.go
 */
export function readNames(names: readonly string[]): PathNames {
  // TODO step 1, Names (rules 1 to 3).
  throw new NotImplemented('step 1: readNames');
}

/**
 * What does the client want to do? `name` is '' if the path names no single object. `watch` is the text behind `watch=` in
 * the URL, or null if the URL does not have it.
 */
export function findVerb(method: string, name: string, watch: string | null): string {
  // TODO step 2, Verbs (rules 4 to 6).
  throw new NotImplemented('step 2: findVerb');
}

/** What is a request about? `url` has no host: `/api/v1/pods?watch=true`. */
export function parseRequestInfo(method: string, url: string): RequestInfo {
  const { path, parts, query } = readUrl(url);
  // TODO step 3, Requests (rules 7 to 9).
  throw new NotImplemented('step 3: parseRequestInfo');
}

/** The way of the apiserver: which row of the table is this request for? Undefined if there is none. */
export function findRow(
  lists: readonly APIResourceList[],
  info: RequestInfo,
): APIResource | undefined {
  // TODO step 4, From a request to a row (rule 10).
  throw new NotImplemented('step 4: findRow');
}

/**
 * The way of `kubectl`: which path means this word? Undefined if there is none. `namespace` and `name` can be ''.
 *
 * Upstream: client-go v0.32, restmapper/shortcut.go and restmapper/discovery.go.
 * https://github.com/kubernetes/client-go/blob/v0.32.0/restmapper/shortcut.go
 * https://github.com/kubernetes/client-go/blob/v0.32.0/restmapper/discovery.go
 */
export function findPath(
  lists: readonly APIResourceList[],
  word: string,
  namespace: string,
  name: string,
): string | undefined {
  // TODO step 5, From a word to a path (rules 11 to 14).
  throw new NotImplemented('step 5: findPath');
}
