import { apiResources, websiteResource } from 'course/kit';
import type { ActivityEntry } from '../../../ports.ts';

export type LoggedRequest = Extract<ActivityEntry, { readonly kind: 'request' }>;

/** A logged request, split into its parts. */
export interface ParsedRequest {
  readonly verb: string;
  readonly resource: string;
  readonly subresource: string;
  /** For example `Pod web-1`, or `Pods` if the request has no name. */
  readonly object: string;
}

const kinds = new Map<string, string>([
  ...Object.values(apiResources).map(({ resource, kind }) => [resource, kind] as const),
  [`${websiteResource.resource}.${websiteResource.group}`, websiteResource.kind],
]);

/** Returns a resource's kind, such as `Pod`. */
export function kindOf(resource: string): string {
  return kinds.get(resource) ?? resource;
}

/** Returns the plural of a resource's kind, such as `Pods` or `Ingresses`. */
export function pluralKindOf(resource: string): string {
  const kind = kindOf(resource);
  if (kind === resource || kind.endsWith('ts')) return kind;
  if (kind.endsWith('y')) return `${kind.slice(0, -1)}ies`;
  return `${kind}${kind.endsWith('s') ? 'es' : 's'}`;
}

/** Parses a request summary such as `create pods/binding web-1`. */
export function parseRequest({ what }: Pick<LoggedRequest, 'what'>): ParsedRequest {
  const [verb = '', path = '', name] = what.split(' ');
  const [resource = '', subresource = ''] = path.split('/');
  const object = name ? `${kindOf(resource)} ${name}` : pluralKindOf(resource);
  return { verb, resource, subresource, object };
}

/** Returns whether a request is background noise: a component's read, heartbeat or event write. */
export function isRoutine(request: LoggedRequest): boolean {
  const { verb, resource } = parseRequest(request);
  const isRead = ['get', 'list', 'watch'].includes(verb);
  return request.part !== undefined && (isRead || ['leases', 'events'].includes(resource));
}
