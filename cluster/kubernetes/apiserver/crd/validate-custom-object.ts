import { deepEqual, type FieldError, type Unstructured } from 'course/kit';
import { invalidValue } from '#apimachinery';
import { validateObjectMeta } from '../defaults-and-validation/fields/metadata.ts';
import { dnsSubdomain } from '../defaults-and-validation/fields/text-formats.ts';
import { applyDefaults } from './apply-defaults.ts';
import type { CrdVersion } from './crd.ts';
import { asResource, hasRules, type RuleContext } from './rules/compile-rule.ts';
import { evaluateRules } from './rules/evaluate-rules.ts';
import { validateScale } from './scale-paths.ts';
import type { Schema } from './schema.ts';
import { validateValue } from './validate-value.ts';
import { findDuplicateEntries } from './validation/list-types.ts';

/**
 * After one of these errors, the object may not have the shape that its CEL rules expect, so
 * they're skipped.
 */
const blockingErrorTypes = /NotSupported|Required|TooLong|TooMany|TypeInvalid/;
const rulesSkippedMessage =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation';

/**
 * Validates a custom object against its CRD version.
 * Upstream: apiextensions-apiserver pkg/registry/customresource/strategy.go.
 */
export function validateCustomObject(
  object: Unstructured,
  stored: Unstructured | undefined,
  version: CrdVersion | undefined,
  context: RuleContext,
): FieldError[] {
  const schema = version?.schema?.openAPIV3Schema ?? {};
  const scale = version?.subresources?.scale;
  const old = stored && (applyDefaults(stored, schema) as Unstructured);
  const duplicates = findDuplicateEntries(selectSchemaFields(object), schema);
  const hadDuplicates =
    duplicates.length > 0 && old && findDuplicateEntries(old, schema).length > 0;
  const errors = [
    ...validateObjectMeta(object, dnsSubdomain, !old),
    ...validateSchema(object, old, version),
    ...(scale ? validateScale(object, scale) : []),
    ...(hadDuplicates ? [] : duplicates),
  ];
  if (!hasRules(schema)) return errors;
  if (errors.some(({ type }) => blockingErrorTypes.test(type)))
    return [...errors, invalidValue('<nil>', null, rulesSkippedMessage)];
  return [
    ...errors,
    ...evaluateRules({ value: object, old, schema: asResource(schema), field: '' }, context),
  ];
}

function validateSchema(
  object: Unstructured,
  old: Unstructured | undefined,
  version: CrdVersion | undefined,
): FieldError[] {
  const schema = version?.schema?.openAPIV3Schema ?? {};
  const fields = selectSchemaFields(object);
  const errors = validateValue(fields, schema);
  // Most updates are valid, and don't need the costly comparison with the stored object.
  if (!old || errors.length === 0) return errors;
  // A write to the status subresource isn't rejected for errors elsewhere in the object.
  const isStatusWrite = version?.subresources?.status && differsOnlyInStatus(object, old);
  const statusSchema: Schema = { properties: { status: schema.properties?.status ?? {} } };
  return validateValue(fields, isStatusWrite ? statusSchema : schema, '', old);
}

/** A schema can only restrict the name in `metadata`, whose `managedFields` may be large. */
function selectSchemaFields({ metadata, ...fields }: Unstructured): object {
  return { ...fields, metadata: { name: metadata?.name, generateName: metadata?.generateName } };
}

function differsOnlyInStatus(object: Unstructured, old: Unstructured): boolean {
  const selectRest = ({ apiVersion: _, status: __, metadata, ...fields }: Unstructured) => {
    const { labels, annotations, finalizers, ownerReferences } = metadata ?? {};
    return { fields, labels, annotations, finalizers, ownerReferences };
  };
  return deepEqual(selectRest(object), selectRest(old));
}
