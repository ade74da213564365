import type { FieldError, ResourceStrategy, ValidatingAdmissionPolicyBinding } from 'course/kit';
import { forbiddenValue, validateEnum, validateString } from '#apimachinery';
import { validateLabelSelector } from '../fields/selectors.ts';
import { dnsSubdomain, pathSegment } from '../fields/text-formats.ts';
import {
  duplicateIf,
  invalidIf,
  requiredIf,
  validateRequiredEnum,
  validateRequiredString,
} from '../fields/validators.ts';
import { defaultMatchResources, validateMatchResources } from './match-resources.ts';

type Spec = NonNullable<ValidatingAdmissionPolicyBinding['spec']>;

/**
 * Defaults and validates ValidatingAdmissionPolicyBindings.
 * Upstream: kubernetes pkg/apis/admissionregistration/v1/defaults.go and validation/validation.go.
 */
export const policyBindingStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...binding } = object as ValidatingAdmissionPolicyBinding;
    const { matchResources } = spec ?? {};
    if (!matchResources) return object;
    const defaulted = { ...spec, matchResources: defaultMatchResources(matchResources) };
    return { ...binding, spec: defaulted } as typeof object;
  },
  validate(object) {
    const { spec = {} } = object as ValidatingAdmissionPolicyBinding;
    return [
      ...validateRequiredString('spec.policyName', spec.policyName, dnsSubdomain),
      ...validateParamRef('spec.paramRef', spec.paramRef),
      ...validateMatchResources('spec.matchResources', spec.matchResources),
      ...validateValidationActions('spec.validationActions', spec.validationActions ?? []),
    ];
  },
};

function validateParamRef(field: string, ref: Spec['paramRef']): FieldError[] {
  if (!ref) return [];
  const { name, selector, parameterNotFoundAction: action } = ref;
  const exclusiveDetail = 'name and selector are mutually exclusive';
  return [
    ...(name ? validateString(`${field}.name`, name, pathSegment) : []),
    ...(name && selector
      ? [
          forbiddenValue(`${field}.name`, exclusiveDetail),
          forbiddenValue(`${field}.selector`, exclusiveDetail),
        ]
      : []),
    ...validateLabelSelector(`${field}.selector`, selector),
    ...requiredIf(!name && !selector, field, 'one of name or selector must be specified'),
    ...validateRequiredEnum(`${field}.parameterNotFoundAction`, action, ['Deny', 'Allow']),
  ];
}

function validateValidationActions(field: string, actions: readonly string[]): FieldError[] {
  const denyAndWarnDetail =
    'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)';
  return [
    ...actions.flatMap((action, i) => [
      ...validateEnum(`${field}[${i}]`, action, ['Audit', 'Deny', 'Warn']),
      ...duplicateIf(actions.indexOf(action) < i, `${field}[${i}]`, action),
    ]),
    ...invalidIf(
      actions.includes('Deny') && actions.includes('Warn'),
      field,
      actions,
      denyAndWarnDetail,
    ),
    ...requiredIf(actions.length === 0, field, 'at least one validation action is required'),
  ];
}
