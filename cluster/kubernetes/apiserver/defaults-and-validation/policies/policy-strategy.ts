import type { FieldError, ResourceStrategy, ValidatingAdmissionPolicy } from 'course/kit';
import {
  duplicateValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import type { ExpressionBook } from '../../admission/cel/expression-book.ts';
import { listVariables } from '../../admission/policies/evaluate-policy.ts';
import { kindName } from '../fields/kind-name.ts';
import { checkRequiredText } from '../fields/rule-lists.ts';
import { dnsSubdomain, letterDnsLabel, qualifiedName } from '../fields/text-formats.ts';
import { checkMatchResources, fillMatchResources } from './match-resources.ts';
import { checkTypes } from './type-checking.ts';
import { checkConditions, checkExpression } from './validate-expression.ts';

type Spec = NonNullable<ValidatingAdmissionPolicy['spec']>;
type Validation = NonNullable<Spec['validations']>[number];

/** Upstream: kubernetes pkg/apis/admissionregistration/v1/defaults.go and validation/validation.go. */
export function policyStrategy(book: ExpressionBook): Partial<ResourceStrategy> {
  return {
    default(object) {
      const { spec = {}, ...policy } = object as ValidatingAdmissionPolicy;
      const { matchConstraints } = spec;
      const filled = {
        failurePolicy: 'Fail',
        ...spec,
        ...(matchConstraints && { matchConstraints: fillMatchResources(matchConstraints) }),
      };
      return { ...policy, spec: filled } as typeof object;
    },
    // In a real cluster, a controller does it a moment later.
    admit(object) {
      const { spec = {}, status, metadata } = object as ValidatingAdmissionPolicy;
      const observedGeneration = metadata?.generation;
      const typeChecking = checkTypes(book, spec);
      return {
        ...object,
        status: { ...status, observedGeneration, typeChecking },
      } as typeof object;
    },
    validate: (object) => checkPolicy(book, object as ValidatingAdmissionPolicy),
  };
}

function checkPolicy(
  book: ExpressionBook,
  { metadata, spec = {} }: ValidatingAdmissionPolicy,
): FieldError[] {
  const { paramKind, matchConstraints, validations = [], auditAnnotations = [] } = spec;
  const { matchConditions, variables = [] } = spec;
  const names = variables.map(({ name }) => name);
  const known = listVariables(
    spec,
    variables.filter(({ expression }) => expression).map(({ name }) => name),
  );
  const nothing = 'validations or auditAnnotations must contain at least one item';
  return [
    ...validateEnum('spec.failurePolicy', spec.failurePolicy, ['Fail', 'Ignore']),
    ...(paramKind ? checkParamKind('spec.paramKind', paramKind) : []),
    ...checkConstraints(matchConstraints),
    ...checkConditions(book, 'spec.matchConditions', matchConditions, listVariables(spec, [])),
    ...variables.flatMap(({ name, expression }, i) => [
      ...checkName(`spec.variables[${i}].name`, name),
      ...checkExpression(book, `spec.variables[${i}].expression`, expression, {
        variables: listVariables(spec, names.slice(0, i)),
        results: ['dyn'],
      }),
    ]),
    ...(validations.length + auditAnnotations.length === 0
      ? [
          requiredValue('spec.validations', nothing),
          requiredValue('spec.auditAnnotations', nothing),
        ]
      : []),
    ...validations.flatMap((each, i) =>
      checkValidation(`spec.validations[${i}]`, each, (field, text, result) =>
        checkExpression(book, field, text, { variables: known, results: [result] }),
      ),
    ),
    ...auditAnnotations.flatMap(({ key = '', valueExpression }, i) => {
      const field = `spec.auditAnnotations[${i}]`;
      const reading = { variables: known, results: ['string', 'null_type'] };
      const isRepeated = auditAnnotations.slice(0, i).some((each) => each.key === key);
      return [
        ...(metadata?.name
          ? validateString(`${field}.key`, `${metadata.name}/${key}`, qualifiedName)
          : [invalidValue(`${field}.key`, key, 'requires metadata.name be non-empty')]),
        ...checkExpression(book, `${field}.valueExpression`, valueExpression, reading),
        ...(isRepeated ? [duplicateValue(`${field}.key`, key)] : []),
      ];
    }),
  ];
}

function checkParamKind(
  field: string,
  { apiVersion, kind }: NonNullable<Spec['paramKind']>,
): FieldError[] {
  const at = `${field}.apiVersion`;
  const [, group, version = ''] = /^(?:([^/]*)\/)?(.*)$/s.exec(apiVersion ?? '')!;
  return [
    ...(group ? validateString(at, group, dnsSubdomain) : []),
    ...(apiVersion ? validateString(at, version, letterDnsLabel) : [requiredValue(at)]),
    ...checkRequiredText(`${field}.kind`, kind, kindName),
  ];
}

function checkConstraints(constraints: Spec['matchConstraints']): FieldError[] {
  const field = 'spec.matchConstraints';
  if (!constraints) return [requiredValue(field)];
  const isEmpty = !constraints.resourceRules?.length;
  return [
    ...checkMatchResources(field, constraints),
    ...(isEmpty ? [requiredValue(`${field}.resourceRules`)] : []),
  ];
}

function checkName(field: string, name: string | undefined): FieldError[] {
  if (!name) return [requiredValue(field, 'name is not specified')];
  return /^[A-Za-z_]\w*$/.test(name)
    ? []
    : [invalidValue(field, name, 'must be a valid CEL identifier')];
}

function checkValidation(
  field: string,
  { expression, message = '', messageExpression, reason }: Validation,
  check: (field: string, text: string, result: string) => FieldError[],
): FieldError[] {
  const reasons = ['Forbidden', 'Invalid', 'RequestEntityTooLarge', 'Unauthorized'];
  return [
    ...check(`${field}.expression`, expression, 'bool'),
    ...(messageExpression ? check(`${field}.messageExpression`, messageExpression, 'string') : []),
    ...(message && !message.trim()
      ? [invalidValue(`${field}.message`, message, 'must be non-empty if specified')]
      : []),
    ...(/[\r\n]/.test(message.trim())
      ? [invalidValue(`${field}.message`, message, 'must not contain line breaks')]
      : []),
    ...validateEnum(`${field}.reason`, reason, reasons),
  ];
}
