import type { ApiResource, Stored, Unstructured } from 'course/kit';
import { normalizeEmptyFields } from '../../../objects/empty-fields.ts';
import type { Catalog } from '../../catalog/catalog.ts';
import type { ServedResource } from '../../catalog/served-resource.ts';
import { convertObjects, hasConversionWebhook } from '../../crd/conversion/convert-objects.ts';
import type { DetailedRequest } from '../request.ts';
import type { WebhookCallContext } from './call-webhook.ts';

/** The dependencies for converting objects between API versions. */
export interface ConversionContext extends WebhookCallContext {
  readonly catalog: Pick<Catalog, 'findEquivalents' | 'customResources'>;
}

/**
 * Converts a request to the version that a webhook or policy matched. Empty fields are written out,
 * because patches and expressions rely on them.
 */
export function convertRequest(
  request: DetailedRequest,
  resource: ApiResource,
  context: ConversionContext,
): DetailedRequest {
  const { object, oldObject, requested = request.resource } = request;
  const convert = (each: Unstructured) =>
    normalizeEmptyFields(
      convertObject(each, resource.apiVersion, request, context),
    ) as Unstructured;
  return {
    ...request,
    resource,
    requested,
    ...(object && { object: convert(object) }),
    ...(oldObject && { oldObject: convert(oldObject) as Stored<Unstructured> }),
  };
}

/**
 * Converts a request's object to another version. Subresource kinds such as Scale are the same in
 * every version.
 */
export function convertObject(
  object: Unstructured,
  apiVersion: string,
  { resource, kind }: DetailedRequest,
  context: ConversionContext,
): Unstructured {
  if (kind || object.apiVersion === apiVersion) return object;
  const definition = context.catalog.customResources.find(resource);
  if (definition && hasConversionWebhook(definition))
    return convertObjects([object], apiVersion, definition, context)[0]!;
  const versions = context.catalog.findEquivalents(resource);
  const findConverter = (version?: string): ServedResource['otherVersion'] =>
    versions.find((each) => each.apiVersion === version)?.otherVersion;
  const stored = findConverter(object.apiVersion)?.write(object) ?? object;
  return findConverter(apiVersion)?.read(stored) ?? { ...stored, apiVersion };
}
