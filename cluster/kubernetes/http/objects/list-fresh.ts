import { ApiError, type KubernetesList, type ListOptions, type Stored } from 'course/kit';
import type { ApiCall } from '../api-call.ts';

/**
 * Lists objects at a revision no older than the requested resourceVersion. Throws ApiError 504 if
 * that version is in the future.
 * Upstream: apiserver pkg/storage/errors.go, NewTooLargeResourceVersionError.
 */
export function listFresh(
  { registry, info }: ApiCall,
  options: ListOptions,
): KubernetesList<Stored> {
  const list = registry.list(info.namespace, options);
  const requested = options.resourceVersion;
  const current = list.metadata.resourceVersion;
  if (Number(requested ?? 0) <= Number(current)) return list;
  const message = `Timeout: Too large resource version: ${requested}, current: ${current}`;
  const cause = { reason: 'ResourceVersionTooLarge', message: 'Too large resource version' };
  throw new ApiError({ code: 504, reason: 'Timeout', message, details: { causes: [cause] } });
}
