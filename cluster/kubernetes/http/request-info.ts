import { noResource, type RequestInfo, readUrl } from 'course/kit';
import type { ClusterParts } from '../parts.ts';
import { parseQueryFlag } from './query-flag.ts';
import type { WebRequest } from './web-request.ts';

/** The exercise's module that parses requests into a verb and resource. */
export type RequestInfoParser = ClusterParts['apiserver/request-info'];

/** The verbs that each HTTP method can map to. */
const verbsByMethod: Readonly<Record<string, readonly string[]>> = {
  GET: ['get', 'list', 'watch'],
  HEAD: ['get', 'list', 'watch'],
  POST: ['create'],
  PUT: ['update'],
  PATCH: ['patch'],
  DELETE: ['delete', 'deletecollection'],
};

/** Returns the RequestInfo to use for a request that hasn't been parsed. */
export function getUnparsedRequestInfo({ method, url }: WebRequest): RequestInfo {
  return { ...noResource, path: readUrl(url).path, verb: method.toLowerCase() };
}

/**
 * Parses a request with the exercise's module. Throws if the verb is impossible for the request:
 * otherwise a client that sent a list could hang on a watch, or a delete could be served as a read.
 */
export function resolveRequestInfo(
  { parseRequestInfo }: RequestInfoParser,
  { method, url }: WebRequest,
): RequestInfo {
  const info = parseRequestInfo(method, url);
  if (!info.isResourceRequest || isPlausibleVerb(info, method, url)) return info;
  const call = `parseRequestInfo(${JSON.stringify(method)}, ${JSON.stringify(url)})`;
  throw new Error(`${call} returned the verb ${JSON.stringify(info.verb)}, which can't be right`);
}

function isPlausibleVerb({ verb, name }: RequestInfo, method: string, url: string): boolean {
  const verbs = verbsByMethod[method];
  if (!verbs) return true;
  const { parts, query } = readUrl(url);
  const mayWatch = parseQueryFlag(query.get('watch')) || parts.includes('watch');
  const needsName = verb === 'get' || verb === 'delete';
  return verbs.includes(verb) && (verb !== 'watch' || mayWatch) && (!needsName || name !== '');
}
