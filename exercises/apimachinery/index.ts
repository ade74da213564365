// What the small cluster and the living one both know of objects, as `#apimachinery`: schema, patches, selectors, field errors.

export {
  checkChoice,
  checkNotNegative,
  checkText,
  forbiddenValue,
  immutable,
  invalidValue,
  missingReference,
  repeatedValue,
  requiredValue,
} from './field-errors.ts';
export { checkDepth, requireDepth } from './patch/depth.ts';
export { applyOperations } from './patch/json-patch.ts';
export { type MergePatches, makePatcher, patchTypedObject } from './patch/patch-object.ts';
export { readPatchSchema } from './patch/patch-schema.ts';
export { plainPatches } from './patch/plain-patches.ts';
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
export { typeTable } from './schema/type-table.ts';
export { parseFieldSelector } from './selectors/field-selector.ts';
export { plainLabelSelectors } from './selectors/plain-label-selectors.ts';
export { selectObjects } from './selectors/select-objects.ts';
