import { noResource, type RequestInfo, readUrl } from 'course/kit';
import type { ClusterParts } from '../parts.ts';
import { isTrue } from './query-flag.ts';
import type { WebRequest } from './web-request.ts';

/** The part that says what requests mean. */
export type RequestReader = ClusterParts['apiserver/request-info'];

/** What can be meant by a method. */
const verbsOf: Readonly<Record<string, readonly string[]>> = {
  GET: ['get', 'list', 'watch'],
  HEAD: ['get', 'list', 'watch'],
  POST: ['create'],
  PUT: ['update'],
  PATCH: ['patch'],
  DELETE: ['delete', 'deletecollection'],
};

/** All that is known of a request before somebody has read it. */
export function describeUnread({ method, url }: WebRequest): RequestInfo {
  return { ...noResource, path: readUrl(url).path, verb: method.toLowerCase() };
}

/**
 * Finds out what a request means. Throws for a verb that it cannot have: a client that wants a list would wait for the end of a
 * watch for ever, and one that deletes for an object that was only read.
 */
export function readRequest(
  { parseRequestInfo }: RequestReader,
  { method, url }: WebRequest,
): RequestInfo {
  const info = parseRequestInfo(method, url);
  if (!info.isResourceRequest || fits(info, method, url)) return info;
  const call = `parseRequestInfo(${JSON.stringify(method)}, ${JSON.stringify(url)})`;
  throw new Error(`${call} returned the verb ${JSON.stringify(info.verb)}, which can't be right`);
}

function fits({ verb, name }: RequestInfo, method: string, url: string): boolean {
  const verbs = verbsOf[method];
  if (!verbs) return true;
  const { parts, query } = readUrl(url);
  const mayWatch = isTrue(query.get('watch')) || parts.includes('watch');
  const isOfOne = verb === 'get' || verb === 'delete';
  return verbs.includes(verb) && (verb !== 'watch' || mayWatch) && (!isOfOne || name !== '');
}
