import type { ApiError, ResourceRegistry } from 'course/kit';
import { letThrough, type Passage } from './passage.ts';
import { type ApiRequest, namespace, objectOf } from './request.ts';

/** Puts the request to the registry and gives the answer in words. Throws what the registry throws. */
export function ask(registry: ResourceRegistry, request: ApiRequest): string {
  const { verb, name, version } = request;
  switch (verb) {
    case 'list':
      return tellList(registry);
    case 'delete': {
      const preconditions = version ? { preconditions: { resourceVersion: version } } : {};
      const left = registry.delete(namespace, name, preconditions);
      return `200 OK: ${name} ${left ? 'stays for now' : 'is gone'}`;
    }
    default: {
      const { resourceVersion, generation } = registry[verb](objectOf(request)).metadata;
      const word = verb === 'create' ? '201 Created' : '200 OK';
      return `${word}: ${name} at version ${resourceVersion}, generation ${generation}`;
    }
  }
}

function tellList(registry: ResourceRegistry): string {
  const { items, metadata } = registry.list(namespace);
  const found = items.map((each) => each.metadata.name).join(' and ') || 'nothing';
  return `200 OK: ${found}, at version ${metadata.resourceVersion}`;
}

/** `409 Conflict: Operation cannot be ...` */
export function refusalText({ code, reason, message }: ApiError): string {
  return message === reason ? `${code} ${reason}` : `${code} ${reason}: ${message}`;
}

/** The same place, which has turned the request back. */
export function turnBackAt(
  { place, note, sentence }: Omit<Passage, 'outcome'>,
  error: ApiError,
): Passage {
  const why = place === 'authentication' ? " The sender isn't told why." : '';
  return {
    place,
    outcome: 'refused',
    note: `${error.code} ${error.reason}${note && `: ${note}`}`,
    sentence: `${sentence && `${sentence} `}Rejected at ${place}: ${refusalText(error)}.${why}`,
  };
}

/** What the registry did, as far as it was seen, with the end that it came to. */
export function endTrace(
  trace: readonly Passage[],
  { verb, name }: ApiRequest,
  error: ApiError | undefined,
): readonly Passage[] {
  const last = trace.at(-1) ?? letThrough('reading', '', '');
  if (error) return [...trace.slice(0, -1), turnBackAt(last, error)];
  if (verb !== 'update' || last.place === 'writing') return trace;
  const what = `${name} wouldn't change, so nothing is written`;
  return [...trace, letThrough('writing', what, `Writing: ${what}.`)];
}
