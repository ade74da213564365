import type { ApiResource, Unstructured } from 'course/kit';
import type { Catalog } from '../../catalog/catalog.ts';
import { applyDefaults } from '../apply-defaults.ts';
import type { StoredCrd } from '../crd.ts';
import { pruneFields, withStandardFields } from '../prune-fields.ts';
import type { Schema } from '../schema.ts';
import { getStorageResource } from '../served-resources.ts';
import { convertObjects, hasConversionWebhook } from './convert-objects.ts';
import type { Converter } from './converting-store.ts';

/**
 * Creates the converter between a version of a custom resource and storage. Without a conversion
 * webhook, it only drops the fields that the target version doesn't have.
 */
export function createConverter(
  type: ApiResource,
  catalog: Catalog,
  context: Parameters<typeof convertObjects>[3],
): Converter {
  const findCrd = () => catalog.customResources.find(type);
  const convert = (objects: readonly Unstructured[], apiVersion: string, crd: StoredCrd) =>
    hasConversionWebhook(crd)
      ? convertObjects(objects, apiVersion, crd, context)
      : objects.map((object) => fitToVersion(object, apiVersion, crd));
  return {
    isNeeded() {
      const crd = findCrd();
      if (!crd) return false;
      return hasConversionWebhook(crd) || getStorageResource(crd).apiVersion !== type.apiVersion;
    },
    read: (objects) => convert(objects, type.apiVersion, findCrd()!),
    write: (object) => convert([object], getStorageResource(findCrd()!).apiVersion, findCrd()!)[0]!,
  };
}

/** The object keeps its `apiVersion`, so that the registry can tell which version it's stored in. */
function fitToVersion(object: Unstructured, apiVersion: string, crd: StoredCrd): Unstructured {
  const defaulted = applyDefaults(object, findSchema(crd, object.apiVersion) ?? {});
  const schema = findSchema(crd, apiVersion);
  const pruned = schema ? pruneFields(defaulted, withStandardFields(schema), () => {}) : defaulted;
  return pruned as Unstructured;
}

function findSchema({ spec }: StoredCrd, apiVersion: string | undefined): Schema | undefined {
  const version = spec.versions.find(({ name }) => apiVersion === `${spec.group}/${name}`);
  return version?.schema?.openAPIV3Schema;
}
