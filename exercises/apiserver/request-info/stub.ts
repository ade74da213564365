import {
  type APIResource,
  type APIResourceList,
  NotImplemented,
  noResource,
  type RequestInfo,
  readUrl,
  selectedName,
} from 'course/kit';

/** The meaning of the names in a path. A field is '' if the path doesn't include it. */
export type PathNames = Pick<RequestInfo, 'namespace' | 'resource' | 'name' | 'subresource'>;

/**
 * Parses the part of a path after the version, such as `['pods', 'web']`.
 *
 * Upstream: apiserver v0.32, pkg/endpoints/request/requestinfo.go, NewRequestInfo.
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/endpoints/request/requestinfo.go
 */
export function readNames(names: readonly string[]): PathNames {
  // TODO step 1, Names (rules 1 to 3).
  throw new NotImplemented('step 1: readNames');
}

/**
 * Returns the request's verb. `name` is '' if the path doesn't refer to a single object. `watch` is the value of `watch=`
 * in the URL, or null if there isn't one.
 */
export function findVerb(method: string, name: string, watch: string | null): string {
  // TODO step 2, Verbs (rules 4 to 6).
  throw new NotImplemented('step 2: findVerb');
}

/** Parses a request. `url` has no host: `/api/v1/pods?watch=true`. */
export function parseRequestInfo(method: string, url: string): RequestInfo {
  const { path, parts, query } = readUrl(url);
  // TODO step 3, Requests (rules 7 to 9).
  throw new NotImplemented('step 3: parseRequestInfo');
}

/** The apiserver's direction: returns the table row for a request, or undefined if there isn't one. */
export function findRow(
  lists: readonly APIResourceList[],
  info: RequestInfo,
): APIResource | undefined {
  // TODO step 4, From a request to a row (rule 10).
  throw new NotImplemented('step 4: findRow');
}

/**
 * The `kubectl` direction: returns the path for a word, or undefined if there isn't one. `namespace` and `name` may be ''.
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
