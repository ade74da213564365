import type { RequestInfo } from 'course/kit';
import type { WriteOptions } from '../api-backend.ts';
import { readDryRun } from './write-options.ts';

/** What webhooks and policies hear of the URL of a write. Upstream: apimachinery pkg/apis/meta/v1/types.go, CreateOptions. */
export function describeWriting(
  { subresource }: RequestInfo,
  query: URLSearchParams,
): WriteOptions {
  const names = ['fieldManager', 'fieldValidation'];
  const given = names.filter((name) => query.get(name)).map((name) => [name, query.get(name)]);
  const dryRun = readDryRun(query);
  const options = { ...(dryRun.length > 0 && { dryRun }), ...Object.fromEntries(given) };
  return { dryRun: dryRun.length > 0, subresource, options };
}
