import type { Unstructured } from 'course/kit';
import { describeSubresource } from '../../apiserver/admission/request.ts';
import type { ApiCall } from '../api-call.ts';

/** How the plugins are asked. */
interface Asking {
  readonly operation?: 'CREATE' | 'CONNECT';
  /** What the server fills in after plugins have changed the object, and before they check it. */
  readonly complete?: (object: Unstructured) => Unstructured;
}

/**
 * Has the plugins change and check an object that is sent and never stored, such as an Eviction. Throws ApiError if one of them
 * refuses. Upstream: apiserver pkg/endpoints/handlers/create.go.
 */
export function admitSent(
  { door, user, info, resource, writeOptions }: ApiCall,
  sent: Unstructured,
  { operation = 'CREATE', complete = (object) => object }: Asking = {},
): Unstructured {
  const about = describeSubresource(resource, info.subresource);
  const { group, version, kind } = about.kind ?? resource;
  const object = { ...sent, kind, apiVersion: group ? `${group}/${version}` : version };
  const { dryRun = false, options = {} } = writeOptions;
  const place = { namespace: info.namespace, name: info.name || (sent.metadata?.name ?? '') };
  const request = { ...about, ...place, operation, resource, user, dryRun, options, object };
  const changed = complete(door.admission.change(request));
  door.admission.check({ ...request, object: changed });
  return changed;
}
