import type { AdmissionRequest, ApiResource } from 'course/kit';
import type { ServedResource, Subresource } from '../catalog/served-resource.ts';

/**
 * An admission request with extra fields that only webhooks and policies use. The admission chain
 * passes them through unchanged.
 */
export interface DetailedRequest extends AdmissionRequest {
  /** The resource in the API version that the client requested. Defaults to `resource`. */
  readonly requested?: ApiResource;
  /** The kind of the objects if it differs from the resource's, such as `Scale`. */
  readonly kind?: Subresource['type'];
  /** The request's options, such as `fieldManager` or `gracePeriodSeconds`. */
  readonly options?: object;
}

/** Returns the request fields that identify a subresource, or no fields for ''. */
export function getSubresourceFields(
  { subresources = [] }: Partial<ServedResource>,
  subresource = '',
): Pick<DetailedRequest, 'subresource' | 'kind'> {
  const kind = subresources.find(({ name }) => name === subresource)?.type;
  return { ...(subresource && { subresource }), ...(kind && { kind }) };
}

/** Returns true for the core `namespaces` resource. */
export function isNamespace({ group, resource }: ApiResource): boolean {
  return group === '' && resource === 'namespaces';
}
