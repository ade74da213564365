import type { AdmissionRequest, ApiResource } from 'course/kit';
import type { ServedResource, Subresource } from '../catalog/served-resource.ts';

/** A request with what only webhooks and policies hear of it. The chain hands these fields on without knowing them. */
export interface DetailedRequest extends AdmissionRequest {
  /** The version that the client has asked for. Absent: that of `resource`. */
  readonly requested?: ApiResource;
  /** The kind of the objects, where it is not that of the resource: `Scale`. */
  readonly kind?: Subresource['type'];
  /** What the client says besides the object: `fieldManager`, `gracePeriodSeconds`. */
  readonly options?: object;
}

/** The fields of a request that name a subresource. None for ''. */
export function describeSubresource(
  { subresources = [] }: Partial<ServedResource>,
  subresource = '',
): Pick<DetailedRequest, 'subresource' | 'kind'> {
  const kind = subresources.find(({ name }) => name === subresource)?.type;
  return { ...(subresource && { subresource }), ...(kind && { kind }) };
}

/** True for a request about a Namespace. */
export function isNamespace({ group, resource }: ApiResource): boolean {
  return group === '' && resource === 'namespaces';
}
