import type { Unstructured } from 'course/kit';
import { findKindType } from '#apimachinery';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';
import { getWriteRules } from '../../apiserver/catalog/write-rules.ts';
import { hasConversionWebhook } from '../../apiserver/crd/conversion/convert-objects.ts';
import { getCustomMergeSchema } from '../../apiserver/crd/merge-schema.ts';
import type { FieldManager } from '../../objects/apply/field-manager.ts';
import { type Comparison, compareValues } from '../../objects/apply/fields/compare-values.ts';
import {
  excludeSubtrees,
  includeSubtrees,
  toFieldSet,
} from '../../objects/apply/fields/field-set.ts';
import { getTypeSchema, type MergeSchema } from '../../objects/apply/fields/merge-schema.ts';
import { validateApplied } from '../../objects/apply/fields/validate-applied.ts';
import { normalizeEmptyFields } from '../../objects/empty-fields.ts';
import type { ApiCall } from '../api-call.ts';

const scaleType = { apiVersion: 'autoscaling/v1', kind: 'Scale' };

/** Returns the field manager for the object that a request sends. */
export function createFieldManager(call: ApiCall): FieldManager {
  const { query, request, info, apiserver, resource } = call;
  const [clientName = ''] = (request.headers['user-agent']?.[0] ?? '').split('/');
  const isScale = info.subresource === 'scale';
  const type = isScale ? scaleType : resource;
  const filter = createFilter(call);
  return {
    manager: query.get('fieldManager') || clientName || 'unknown',
    now: apiserver.clock.now(),
    subresource: info.subresource,
    schema: getSchema(type),
    hasMutableSchema: !isScale && resource.definition !== undefined,
    empty: normalizeEmptyFields({ apiVersion: type.apiVersion, kind: type.kind }),
    filter,
    findVersionError: (apiVersion, object) => findVersionError(call, apiVersion, object),
    compareInVersion(apiVersion, before, after) {
      const { changed, removed } = compareInVersion(call, apiVersion, before, after);
      // Upstream only knows a custom resource's reset fields in the request's own version.
      if (resource.definition) return { changed, removed };
      return { changed: filter(changed), removed: filter(removed) };
    },
  };
}

function createFilter({ resource, info }: ApiCall): FieldManager['filter'] {
  const { resets, unowned = resets, owned } = getWriteRules(resource, info.subresource);
  const roots = toFieldSet(...(owned ?? unowned));
  return (set) => (owned ? includeSubtrees(set, roots) : excludeSubtrees(set, roots));
}

function getSchema({
  apiVersion,
  kind,
  definition,
}: Pick<ServedResource, 'apiVersion' | 'kind' | 'definition'>): MergeSchema {
  if (definition) return getCustomMergeSchema(definition.schema?.openAPIV3Schema);
  return getTypeSchema(findKindType(apiVersion, kind)!);
}

/** Without a conversion webhook, a custom resource must fit the other version's schema as it is. */
function findVersionError(
  { apiserver: { catalog }, resource }: ApiCall,
  apiVersion: string,
  object: Unstructured,
): string | undefined {
  const crd = resource.definition && catalog.customResources.find(resource);
  const target = crd && !hasConversionWebhook(crd) && catalog.find({ ...resource, apiVersion });
  return target ? validateApplied(object, getSchema(target))[0] : undefined;
}

/** A version that isn't served is assumed to have the same fields as the request's. */
function compareInVersion(
  { apiserver, resource }: ApiCall,
  apiVersion: string,
  before: Unstructured,
  after: Unstructured,
): Comparison {
  const target = apiserver.catalog.find({ ...resource, apiVersion }) ?? resource;
  const convert = (object: Unstructured) => {
    const stored = resource.otherVersion?.write(object) ?? object;
    return normalizeEmptyFields(target.otherVersion?.read(stored) ?? stored);
  };
  return compareValues(convert(before), convert(after), getSchema(target));
}
