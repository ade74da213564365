import { ApiError, type KubernetesList, type ListOptions, type Stored } from 'course/kit';
import type { ApiCall } from '../api-call.ts';

/**
 * The objects that a call means, in a state that is not older than it wants. Throws ApiError 504 for a state that is still to
 * come. Upstream: apiserver pkg/storage/errors.go, NewTooLargeResourceVersionError.
 */
export function listFresh(
  { registry, info }: ApiCall,
  options: ListOptions,
): KubernetesList<Stored> {
  const list = registry.list(info.namespace, options);
  const [wanted, current] = [options.resourceVersion, list.metadata.resourceVersion];
  if (Number(wanted ?? 0) <= Number(current)) return list;
  const message = `Timeout: Too large resource version: ${wanted}, current: ${current}`;
  const cause = { reason: 'ResourceVersionTooLarge', message: 'Too large resource version' };
  throw new ApiError({ code: 504, reason: 'Timeout', message, details: { causes: [cause] } });
}
