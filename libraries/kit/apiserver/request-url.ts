import type { RequestInfo } from '../request.ts';

/** The RequestInfo of a non-resource request, without its `path` and `verb`. */
export const noResource: Omit<RequestInfo, 'path' | 'verb'> = {
  isResourceRequest: false,
  apiPrefix: '',
  apiGroup: '',
  apiVersion: '',
  namespace: '',
  resource: '',
  subresource: '',
  name: '',
};

/** A parsed request URL, such as `/api/v1/pods?watch=true`. */
export interface RequestUrl {
  /** Everything before the `?`. */
  readonly path: string;
  /** The decoded path segments: `['api', 'v1', 'pods']`. */
  readonly parts: readonly string[];
  /** `query.get('watch')` returns the string `true`, or null if the URL has no `watch=`. */
  readonly query: URLSearchParams;
}

/** Parses a request URL. */
export function readUrl(url: string): RequestUrl {
  const end = url.indexOf('?');
  const path = end < 0 ? url : url.slice(0, end);
  const parts = path.split('/').filter(Boolean).map(decodePart);
  return { path, parts, query: new URLSearchParams(end < 0 ? '' : url.slice(end + 1)) };
}

/** Leaves a segment with an invalid escape unchanged, since no object can have that name. */
function decodePart(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/**
 * Returns the one name that a field selector matches (`web` for `metadata.name=web`), or '' if it allows several or is
 * invalid.
 * Upstream: apimachinery pkg/fields/selector.go, RequiresExactMatch, and pkg/api/validation/path/name.go.
 */
export function selectedName(fieldSelector: string | null): string {
  const terms = (fieldSelector ?? '').split(',').filter(Boolean);
  if (!terms.every((term) => term.includes('='))) return '';
  const names = terms.map((term) => /^metadata\.name==?([^=/%]+)$/.exec(term)?.[1]);
  const name = names.find((each) => each !== undefined) ?? '';
  return name === '.' || name === '..' ? '' : name;
}
