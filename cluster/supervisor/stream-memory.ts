import type { CoreRequest } from '../kubernetes/live/exchange.ts';

/** An answer that goes on: what was asked, and the last line that came. */
export interface OpenStream {
  readonly request: CoreRequest;
  lastLine: string;
}

/** The request with which a stream goes on in another core, right after the last thing that its client has heard. */
export function resumeRequest({ request, lastLine }: OpenStream): CoreRequest {
  if (lastLine === '') return request;
  if ('etcd' in request && request.etcd.call === 'watch') {
    const { revision } = JSON.parse(lastLine) as { revision: number };
    const options = { ...request.etcd.options, startRevision: revision + 1 };
    return { ...request, etcd: { ...request.etcd, options } };
  }
  const revision = revisionOf(JSON.parse(lastLine));
  if (!('web' in request) || !revision) return request;
  const [path = '', query = ''] = request.web.url.split('?');
  const options = new URLSearchParams(query);
  options.set('resourceVersion', revision);
  // The list at the beginning has been told.
  options.delete('sendInitialEvents');
  options.delete('resourceVersionMatch');
  return { ...request, web: { ...request.web, url: `${path}?${options}` } };
}

/** A line of a watch holds an object, or a table with one row. */
function revisionOf({ object }: WatchLine): string | undefined {
  const [row] = object?.rows ?? [];
  return (row?.object ?? object)?.metadata?.resourceVersion ?? object?.metadata?.resourceVersion;
}

interface Revised {
  readonly metadata?: { readonly resourceVersion?: string };
}

interface WatchLine {
  readonly object?: Revised & { readonly rows?: readonly { readonly object?: Revised }[] };
}
