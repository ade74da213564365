import type { CoreRequest } from '../kubernetes/live/exchange.ts';

/** An open stream: its request, and the last line sent to the client. */
export interface OpenStream {
  readonly request: CoreRequest;
  lastLine: string;
}

/**
 * Builds the request that resumes a stream in a new core, right after the last event that its
 * client received.
 */
export function resumeRequest({ request, lastLine }: OpenStream): CoreRequest {
  if (lastLine === '') return request;
  if ('etcd' in request && request.etcd.call === 'watch') {
    const { revision } = JSON.parse(lastLine) as { revision: number };
    const options = { ...request.etcd.options, startRevision: revision + 1 };
    return { ...request, etcd: { ...request.etcd, options } };
  }
  const revision = getResourceVersion(JSON.parse(lastLine));
  if (!('web' in request) || !revision) return request;
  const [path = '', query = ''] = request.web.url.split('?');
  const options = new URLSearchParams(query);
  options.set('resourceVersion', revision);
  // The initial list has already been sent.
  options.delete('sendInitialEvents');
  options.delete('resourceVersionMatch');
  return { ...request, web: { ...request.web, url: `${path}?${options}` } };
}

/** A watch event holds either an object or a table with one row. */
function getResourceVersion({ object }: WatchLine): string | undefined {
  const [row] = object?.rows ?? [];
  return (row?.object ?? object)?.metadata?.resourceVersion ?? object?.metadata?.resourceVersion;
}

interface Versioned {
  readonly metadata?: { readonly resourceVersion?: string };
}

interface WatchLine {
  readonly object?: Versioned & { readonly rows?: readonly { readonly object?: Versioned }[] };
}
