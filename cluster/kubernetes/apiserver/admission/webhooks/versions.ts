import type { ApiResource, Stored, Unstructured } from 'course/kit';
import { writeEmptyFields } from '../../../objects/empty-fields.ts';
import type { Catalog } from '../../catalog/catalog.ts';
import type { ServedResource } from '../../catalog/served-resource.ts';
import { convertObjects, isConverted } from '../../crd/conversion/convert-objects.ts';
import type { DetailedRequest } from '../request.ts';
import type { CallSurroundings } from './call-webhook.ts';

/** What objects are brought into other versions with. */
export interface VersionSurroundings extends CallSurroundings {
  readonly catalog: Pick<Catalog, 'findEquivalents' | 'defined'>;
}

/** The request for a webhook or policy that has asked for this version. Patches and expressions rely on the empty fields. */
export function inVersion(
  request: DetailedRequest,
  resource: ApiResource,
  given: VersionSurroundings,
): DetailedRequest {
  const { object, oldObject, requested = request.resource } = request;
  const convert = (each: Unstructured) =>
    writeEmptyFields(convertObject(each, resource.apiVersion, request, given)) as Unstructured;
  return {
    ...request,
    resource,
    requested,
    ...(object && { object: convert(object) }),
    ...(oldObject && { oldObject: convert(oldObject) as Stored<Unstructured> }),
  };
}

/** An object of a request in another version. A Scale and its like are the same in all. */
export function convertObject(
  object: Unstructured,
  apiVersion: string,
  { resource, kind }: DetailedRequest,
  given: VersionSurroundings,
): Unstructured {
  if (kind || object.apiVersion === apiVersion) return object;
  const definition = given.catalog.defined.find(resource);
  if (definition && isConverted(definition))
    return convertObjects([object], apiVersion, definition, given)[0]!;
  const versions = given.catalog.findEquivalents(resource);
  const find = (wanted?: string): ServedResource['otherVersion'] =>
    versions.find((each) => each.apiVersion === wanted)?.otherVersion;
  const stored = find(object.apiVersion)?.write(object) ?? object;
  return find(apiVersion)?.read(stored) ?? { ...stored, apiVersion };
}
