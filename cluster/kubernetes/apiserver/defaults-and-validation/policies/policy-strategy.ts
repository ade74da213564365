import type { FieldError, ResourceStrategy, ValidatingAdmissionPolicy } from 'course/kit';
import { invalidValue, requiredValue, validateEnum, validateString } from '#apimachinery';
import type { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import { getPolicyVariableTypes } from '../../admission/policies/evaluate-policy.ts';
import { kindName } from '../fields/kind-name.ts';
import { dns1035Label, dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import {
  duplicateIf,
  invalidIf,
  requiredIf,
  validateRequiredString,
} from '../fields/validators.ts';
import { defaultMatchResources, validateMatchResources } from './match-resources.ts';
import { typeCheckPolicy } from './type-checking.ts';
import { validateExpression, validateMatchConditions } from './validate-expression.ts';

type Spec = NonNullable<ValidatingAdmissionPolicy['spec']>;
type Validation = NonNullable<Spec['validations']>[number];

/**
 * Defaults and validates ValidatingAdmissionPolicies, including their CEL expressions.
 * Upstream: kubernetes pkg/apis/admissionregistration/v1/defaults.go and validation/validation.go.
 */
export function policyStrategy(compiler: ExpressionCompiler): Partial<ResourceStrategy> {
  return {
    default(object) {
      const { spec = {}, ...policy } = object as ValidatingAdmissionPolicy;
      const { matchConstraints } = spec;
      const defaulted = {
        failurePolicy: 'Fail',
        ...spec,
        ...(matchConstraints && { matchConstraints: defaultMatchResources(matchConstraints) }),
      };
      return { ...policy, spec: defaulted } as typeof object;
    },
    // Type checks the policy on write. In a real cluster, a controller does this shortly
    // afterwards.
    admit(object) {
      const { spec = {}, status, metadata } = object as ValidatingAdmissionPolicy;
      const observedGeneration = metadata?.generation;
      const typeChecking = typeCheckPolicy(compiler, spec);
      return {
        ...object,
        status: { ...status, observedGeneration, typeChecking },
      } as typeof object;
    },
    validate: (object) => validatePolicy(compiler, object as ValidatingAdmissionPolicy),
  };
}

function validatePolicy(
  compiler: ExpressionCompiler,
  { metadata, spec = {} }: ValidatingAdmissionPolicy,
): FieldError[] {
  const { paramKind, matchConstraints, validations = [], auditAnnotations = [] } = spec;
  const { matchConditions, variables = [] } = spec;
  const names = variables.map(({ name }) => name);
  const variableTypes = getPolicyVariableTypes(
    spec,
    variables.filter(({ expression }) => expression).map(({ name }) => name),
  );
  const emptyDetail = 'validations or auditAnnotations must contain at least one item';
  return [
    ...validateEnum('spec.failurePolicy', spec.failurePolicy, ['Fail', 'Ignore']),
    ...(paramKind ? validateParamKind('spec.paramKind', paramKind) : []),
    ...validateMatchConstraints(matchConstraints),
    ...validateMatchConditions(
      compiler,
      'spec.matchConditions',
      matchConditions,
      getPolicyVariableTypes(spec, []),
    ),
    ...variables.flatMap(({ name, expression }, i) => [
      ...validateVariableName(`spec.variables[${i}].name`, name),
      ...validateExpression(compiler, `spec.variables[${i}].expression`, expression, {
        variables: getPolicyVariableTypes(spec, names.slice(0, i)),
        results: ['dyn'],
      }),
    ]),
    ...(validations.length + auditAnnotations.length === 0
      ? [
          requiredValue('spec.validations', emptyDetail),
          requiredValue('spec.auditAnnotations', emptyDetail),
        ]
      : []),
    ...validations.flatMap((each, i) =>
      validateValidation(`spec.validations[${i}]`, each, (field, text, resultType) =>
        validateExpression(compiler, field, text, {
          variables: variableTypes,
          results: [resultType],
        }),
      ),
    ),
    ...auditAnnotations.flatMap(({ key = '', valueExpression }, i) => {
      const field = `spec.auditAnnotations[${i}]`;
      const compileOptions = { variables: variableTypes, results: ['string', 'null_type'] };
      const isDuplicate = auditAnnotations.slice(0, i).some((each) => each.key === key);
      return [
        ...(metadata?.name
          ? validateString(`${field}.key`, `${metadata.name}/${key}`, qualifiedName)
          : [invalidValue(`${field}.key`, key, 'requires metadata.name be non-empty')]),
        ...validateExpression(
          compiler,
          `${field}.valueExpression`,
          valueExpression,
          compileOptions,
        ),
        ...duplicateIf(isDuplicate, `${field}.key`, key),
      ];
    }),
  ];
}

function validateParamKind(
  field: string,
  { apiVersion, kind }: NonNullable<Spec['paramKind']>,
): FieldError[] {
  const versionField = `${field}.apiVersion`;
  const [, group, version = ''] = /^(?:([^/]*)\/)?(.*)$/s.exec(apiVersion ?? '')!;
  return [
    ...(group ? validateString(versionField, group, dnsSubdomain) : []),
    ...(apiVersion
      ? validateString(versionField, version, dns1035Label)
      : [requiredValue(versionField)]),
    ...validateRequiredString(`${field}.kind`, kind, kindName),
  ];
}

function validateMatchConstraints(constraints: Spec['matchConstraints']): FieldError[] {
  const field = 'spec.matchConstraints';
  if (!constraints) return [requiredValue(field)];
  const isEmpty = !constraints.resourceRules?.length;
  return [
    ...validateMatchResources(field, constraints),
    ...requiredIf(isEmpty, `${field}.resourceRules`),
  ];
}

function validateVariableName(field: string, name: string | undefined): FieldError[] {
  if (!name) return [requiredValue(field, 'name is not specified')];
  return invalidIf(!/^[A-Za-z_]\w*$/.test(name), field, name, 'must be a valid CEL identifier');
}

function validateValidation(
  field: string,
  { expression, message = '', messageExpression, reason }: Validation,
  validateCel: (field: string, text: string, resultType: string) => FieldError[],
): FieldError[] {
  const reasons = ['Forbidden', 'Invalid', 'RequestEntityTooLarge', 'Unauthorized'];
  return [
    ...validateCel(`${field}.expression`, expression, 'bool'),
    ...(messageExpression
      ? validateCel(`${field}.messageExpression`, messageExpression, 'string')
      : []),
    ...invalidIf(
      message && !message.trim(),
      `${field}.message`,
      message,
      'must be non-empty if specified',
    ),
    ...invalidIf(
      /[\r\n]/.test(message.trim()),
      `${field}.message`,
      message,
      'must not contain line breaks',
    ),
    ...validateEnum(`${field}.reason`, reason, reasons),
  ];
}
