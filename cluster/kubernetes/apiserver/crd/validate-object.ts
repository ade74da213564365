import type { FieldError, Unstructured } from 'course/kit';
import { invalidValue } from '#apimachinery';
import { checkMetadata } from '../defaults-and-validation/fields/metadata.ts';
import { findNewErrors } from '../defaults-and-validation/fields/new-errors.ts';
import { dnsSubdomain } from '../defaults-and-validation/fields/text-formats.ts';
import type { DefinedVersion } from './definition.ts';
import { fillDefaults } from './fill-defaults.ts';
import { asResource, hasRules, type RuleSurroundings } from './rules/compile-rule.ts';
import { evaluateRules } from './rules/evaluate-rules.ts';
import { checkScale } from './scale-paths.ts';
import { validateValue } from './validate-value.ts';
import { findRepeatedEntries } from './validation/list-types.ts';

/** With such an error, an object is not what its rules expect. */
const blocking = /NotSupported|Required|TooLong|TooMany|TypeInvalid/;
const notChecked =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation';

/** What is wrong with a custom object. Upstream: apiextensions-apiserver pkg/registry/customresource/strategy.go. */
export function validateObject(
  object: Unstructured,
  stored: Unstructured | undefined,
  version: DefinedVersion | undefined,
  given: RuleSurroundings,
): FieldError[] {
  const schema = version?.schema?.openAPIV3Schema ?? {};
  const scale = version?.subresources?.scale;
  const old = stored && (fillDefaults(stored, schema) as Unstructured);
  const check = ({ metadata: _, ...fields }: Unstructured) => validateValue(fields, schema);
  const hadRepeated = old && findRepeatedEntries(old, schema).length > 0;
  const errors = [
    ...checkMetadata(object, dnsSubdomain, !old),
    ...findNewErrors(check, object, old),
    ...(scale ? checkScale(object, scale) : []),
    ...(hadRepeated ? [] : findRepeatedEntries(object, schema)),
  ];
  if (!hasRules(schema)) return errors;
  if (errors.some(({ type }) => blocking.test(type)))
    return [...errors, invalidValue('<nil>', null, notChecked)];
  return [
    ...errors,
    ...evaluateRules({ value: object, old, schema: asResource(schema), field: '' }, given),
  ];
}
