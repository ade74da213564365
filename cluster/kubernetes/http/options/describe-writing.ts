import type { RequestInfo } from 'course/kit';
import type { WriteOptions } from '../api-backend.ts';

/** What webhooks and policies hear of the URL of a write. Settled by apimachinery pkg/apis/meta/v1/types.go, CreateOptions. */
export function describeWriting({ subresource, verb }: RequestInfo, query: URLSearchParams): WriteOptions {
  const names = verb.startsWith('delete') ? [] : ['fieldManager', 'fieldValidation'];
  const given = names.filter((name) => query.get(name)).map((name) => [name, query.get(name)]);
  const dryRun = query.getAll('dryRun').filter(Boolean);
  const options = { ...(dryRun.length > 0 && { dryRun }), ...Object.fromEntries(given) };
  return { subresource, options };
}
