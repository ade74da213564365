import type { RequestInfo } from 'course/kit';
import type { WriteOptions } from '../api-backend.ts';
import { readDryRun } from './write-options.ts';

/**
 * Extracts the write options that admission webhooks and policies see from the request's URL.
 * Upstream: apimachinery pkg/apis/meta/v1/types.go, CreateOptions.
 */
export function readWriteOptions(
  { subresource }: RequestInfo,
  query: URLSearchParams,
): WriteOptions {
  const names = ['fieldManager', 'fieldValidation'];
  const entries = names.filter((name) => query.get(name)).map((name) => [name, query.get(name)]);
  const dryRun = readDryRun(query);
  const options = { ...(dryRun.length > 0 && { dryRun }), ...Object.fromEntries(entries) };
  return { dryRun: dryRun.length > 0, subresource, options };
}
