import { type ApiResource, forbidden, type ResourceStrategy, type Unstructured } from 'course/kit';
import type { Catalog } from '../catalog/catalog.ts';
import type { VersionConverter } from '../catalog/served-resource.ts';
import { type FindNamespace, requireNamespace } from '../defaults-and-validation/namespaces.ts';
import { isConverted } from './conversion/convert-objects.ts';
import type { DefinedVersion } from './definition.ts';
import { fillDefaults } from './fill-defaults.ts';
import { completeSchema, pruneFields } from './prune-fields.ts';
import type { RuleSurroundings } from './rules/compile-rule.ts';
import { findStoredType } from './serve-definition.ts';
import { validateObject } from './validate-object.ts';

/**
 * What is special about one version of a resource that people have defined: what its schema says at this moment.
 * Upstream: apiextensions-apiserver pkg/registry/customresource/strategy.go.
 */
export function customStrategy(
  resource: ApiResource,
  catalog: Catalog,
  findNamespace: FindNamespace,
  given: RuleSurroundings,
): ResourceStrategy {
  return {
    resource,
    default(object) {
      const schema = findVersion(object, resource, catalog)?.schema?.openAPIV3Schema;
      const whole = takeStatus(object);
      // Nobody uses this version, but its objects are still written.
      if (!schema) return whole;
      // Webhooks can add fields that the schema does not know.
      return fillDefaults(
        pruneFields(whole, completeSchema(schema), () => {}),
        schema,
      ) as Unstructured;
    },
    admit(object, old) {
      const definition = catalog.customResources.find(resource);
      if (!old && resource.namespaced) requireNamespace(resource, object, findNamespace);
      if (!old && definition?.metadata.deletionTimestamp)
        throw forbidden(resource, object.metadata?.name ?? '', isGoing);
      // A webhook makes another version of it on the way to the disk.
      if (!definition || isConverted(definition)) return object;
      return { ...object, apiVersion: findStoredType(definition).apiVersion };
    },
    validate: (object, old) =>
      validateObject(object, old, findVersion(object, resource, catalog), given),
  };
}

const isGoing = 'create not allowed while custom resource definition is terminating';

/** Under this name, the status that a client sends comes past the registry, which thinks that it has a subresource of its own. */
const ownStatus = Symbol('status');

function takeStatus(object: Unstructured): Unstructured {
  if (!(ownStatus in object)) return object;
  const { [ownStatus]: status, ...rest } = object as Unstructured & { [ownStatus]: unknown };
  return { ...rest, status };
}

/** How clients see objects in this version. Versions differ in their names and defaults only, unless a webhook has converted them. */
export function customVersion(
  resource: ApiResource,
  catalog: Catalog,
): Pick<VersionConverter, 'read' | 'write'> {
  const { apiVersion } = resource;
  return {
    read(object) {
      const definition = catalog.customResources.find(resource);
      const isOwn = !definition || !isConverted(definition) || !object.apiVersion;
      const read = isOwn ? { ...object, apiVersion } : object;
      const { schema } = findVersion(read, resource, catalog) ?? {};
      return fillDefaults(read, schema?.openAPIV3Schema ?? {}) as Unstructured;
    },
    write: (object) =>
      catalog.find(resource)?.definition?.subresources?.status
        ? object
        : ({ ...object, [ownStatus]: object.status } as Unstructured),
  };
}

/** What the definition says about an object. The cluster's own components see those that a webhook converts as they are stored. */
function findVersion(
  { apiVersion }: Unstructured,
  resource: ApiResource,
  catalog: Catalog,
): DefinedVersion | undefined {
  const definition = catalog.customResources.find(resource);
  if (!definition || !isConverted(definition)) return catalog.find(resource)?.definition;
  const { group, versions } = definition.spec;
  return versions.find(({ name }) => apiVersion === `${group}/${name}`);
}
