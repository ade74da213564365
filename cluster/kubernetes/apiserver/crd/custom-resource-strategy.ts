import { type ApiResource, forbidden, type ResourceStrategy, type Unstructured } from 'course/kit';
import type { Catalog } from '../catalog/catalog.ts';
import type { VersionConverter } from '../catalog/served-resource.ts';
import { type FindNamespace, requireNamespace } from '../defaults-and-validation/namespaces.ts';
import { applyDefaults } from './apply-defaults.ts';
import { hasConversionWebhook } from './conversion/convert-objects.ts';
import type { CrdVersion } from './crd.ts';
import { dropEmptyMetadataMarker } from './empty-metadata.ts';
import { pruneFields, withStandardFields } from './prune-fields.ts';
import type { RuleContext } from './rules/compile-rule.ts';
import { getStorageResource } from './served-resources.ts';
import { validateCustomObject } from './validate-custom-object.ts';

/**
 * Creates the strategy for one version of a custom resource. It always uses the CRD's current
 * schema.
 * Upstream: apiextensions-apiserver pkg/registry/customresource/strategy.go.
 */
export function customResourceStrategy(
  resource: ApiResource,
  catalog: Catalog,
  findNamespace: FindNamespace,
  context: RuleContext,
): ResourceStrategy {
  return {
    resource,
    default(object) {
      const schema = findVersion(object, resource, catalog)?.schema?.openAPIV3Schema;
      // This version isn't served, but its objects are still written.
      if (!schema) return object;
      // Prune here too, because webhooks can add fields that aren't in the schema.
      return applyDefaults(
        pruneFields(object, withStandardFields(schema), () => {}),
        schema,
      ) as Unstructured;
    },
    admit(object, old) {
      const definition = catalog.customResources.find(resource);
      if (!old && resource.namespaced) requireNamespace(resource, object, findNamespace);
      if (!old && definition?.metadata.deletionTimestamp)
        throw forbidden(resource, object.metadata?.name ?? '', terminatingMessage);
      // With a conversion webhook, the object is converted later, just before it's stored.
      if (!definition || hasConversionWebhook(definition)) return object;
      return { ...object, apiVersion: getStorageResource(definition).apiVersion };
    },
    validate: (object, old) =>
      validateCustomObject(object, old, findVersion(object, resource, catalog), context),
  };
}

const terminatingMessage = 'create not allowed while custom resource definition is terminating';

/**
 * Creates the converter between this version and storage. Without a conversion webhook, versions
 * differ only in `apiVersion` and defaults.
 */
export function customResourceConverter(
  resource: ApiResource,
  catalog: Catalog,
): Pick<VersionConverter, 'read' | 'write'> {
  const { apiVersion } = resource;
  return {
    read(stored) {
      const object = dropEmptyMetadataMarker(stored);
      const definition = catalog.customResources.find(resource);
      const needsRelabel = !definition || !hasConversionWebhook(definition) || !object.apiVersion;
      const converted = needsRelabel ? { ...object, apiVersion } : object;
      const { schema } = findVersion(converted, resource, catalog) ?? {};
      return applyDefaults(converted, schema?.openAPIV3Schema ?? {}) as Unstructured;
    },
    write: (object) => object,
  };
}

/**
 * Returns the CRD version that applies to an object. With a conversion webhook, cluster components
 * see objects in their stored version.
 */
function findVersion(
  { apiVersion }: Unstructured,
  resource: ApiResource,
  catalog: Catalog,
): CrdVersion | undefined {
  const definition = catalog.customResources.find(resource);
  if (!definition || !hasConversionWebhook(definition)) return catalog.find(resource)?.definition;
  const { group, versions } = definition.spec;
  return versions.find(({ name }) => apiVersion === `${group}/${name}`);
}
