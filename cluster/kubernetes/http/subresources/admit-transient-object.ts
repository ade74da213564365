import type { Unstructured } from 'course/kit';
import { getSubresourceFields } from '../../apiserver/admission/request.ts';
import type { ApiCall } from '../api-call.ts';

interface AdmitOptions {
  readonly operation?: 'CREATE' | 'CONNECT';
  /** Applies the server's defaults between mutating and validating admission. */
  readonly complete?: (object: Unstructured) => Unstructured;
}

/**
 * Runs mutating and validating admission on an object that is never stored, such as an Eviction.
 * Throws ApiError if a plugin rejects it.
 * Upstream: apiserver pkg/endpoints/handlers/create.go.
 */
export function admitTransientObject(
  { apiserver, user, info, resource, writeOptions }: ApiCall,
  sent: Unstructured,
  { operation = 'CREATE', complete = (object) => object }: AdmitOptions = {},
): Unstructured {
  const subresourceInfo = getSubresourceFields(resource, info.subresource);
  const { group, version, kind } = subresourceInfo.kind ?? resource;
  const object = { ...sent, kind, apiVersion: group ? `${group}/${version}` : version };
  const { dryRun = false, options = {} } = writeOptions;
  const target = { namespace: info.namespace, name: info.name || (sent.metadata?.name ?? '') };
  const request = {
    ...subresourceInfo,
    ...target,
    operation,
    resource,
    user,
    dryRun,
    options,
    object,
  };
  const mutated = complete(apiserver.admission.mutate(request));
  apiserver.admission.validate({ ...request, object: mutated });
  return mutated;
}
