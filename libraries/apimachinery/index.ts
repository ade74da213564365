// `#apimachinery`: the schema, patches, selectors and field errors that the small cluster and the
// live cluster share.

export { copyObject } from './copy-object.ts';
export {
  duplicateValue,
  forbiddenValue,
  immutableFieldMessage,
  invalidValue,
  missingReference,
  requiredValue,
  validateEnum,
  validateNonNegative,
  validateString,
} from './field-errors.ts';
export { checkDepth, requireDepth } from './patch/depth.ts';
export { fallbackMergePatches } from './patch/fallback-merge-patches.ts';
export { applyJsonPatch } from './patch/json-patch.ts';
export { createPatcher, type MergePatches, patchTypedObject } from './patch/patch-object.ts';
export { getPatchSchema } from './patch/patch-schema.ts';
export type { ApiField, ApiType, MergeRule } from './schema/api-type.ts';
export {
  findField,
  findFieldByNumber,
  findFieldType,
  findKindType,
  findResourceType,
  findWireType,
  listFields,
} from './schema/schema.ts';
export { getTypeTable } from './schema/type-table.ts';
export { fallbackLabelSelectors } from './selectors/fallback-label-selectors.ts';
export { parseFieldSelector } from './selectors/field-selector.ts';
export { createObjectMatcher } from './selectors/object-matcher.ts';
export { kubernetesVersion } from './version.ts';
