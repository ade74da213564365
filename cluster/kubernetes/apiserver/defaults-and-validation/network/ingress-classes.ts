import type {
  FieldError,
  IngressClass,
  IngressClassParametersReference,
  ResourceStrategy,
  TypedLocalObjectReference,
} from 'course/kit';
import {
  forbiddenValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import { dnsLabel, dnsSubdomain, pathSegment } from '../fields/text-formats.ts';
import {
  errorIf,
  validateImmutableField,
  validateMaxLength,
  validateOptionalString,
  validateRequiredString,
} from '../fields/validators.ts';

/** Upstream: kubernetes pkg/apis/networking/validation/validation.go, ValidateIngressClass. */
export const ingressClassStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as IngressClass;
    if (!spec?.parameters) return object;
    return { ...object, spec: { ...spec, parameters: { scope: 'Cluster', ...spec.parameters } } };
  },
  validate(object, old) {
    const { controller = '', parameters } = (object as IngressClass).spec ?? {};
    const before = (old as IngressClass | undefined)?.spec?.controller;
    return [
      ...(before ? validateImmutableField('spec.controller', controller, before) : []),
      ...validateMaxLength('spec.controller', controller.length, 250),
      ...checkController('spec.controller', controller),
      ...(parameters ? checkParameters('spec.parameters', parameters) : []),
    ];
  },
};

/** What is wrong with a reference to an object of any kind. */
export function checkReference(
  field: string,
  { apiGroup, kind, name }: TypedLocalObjectReference,
): FieldError[] {
  return [
    ...validateOptionalString(`${field}.apiGroup`, apiGroup, dnsSubdomain),
    ...validateRequiredString(`${field}.kind`, kind, pathSegment),
    ...validateRequiredString(`${field}.name`, name, pathSegment),
  ];
}

const httpPath = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";

function checkController(field: string, name: string): FieldError[] {
  if (name === '') return [requiredValue(field)];
  const [, domain, path] = /^([^/]+)\/(.+)$/s.exec(name) ?? [];
  if (!domain || !path)
    return [invalidValue(field, name, 'must be a domain-prefixed path (such as "acme.io/foo")')];
  const why = `Invalid path (regex used for validation is '${httpPath}')`;
  return [
    ...validateString(field, domain, dnsSubdomain),
    ...errorIf(!new RegExp(`^${httpPath}$`).test(path), invalidValue(field, path, why)),
  ];
}

function checkParameters(field: string, parameters: IngressClassParametersReference): FieldError[] {
  const { scope, namespace } = parameters;
  const at = `${field}.namespace`;
  const says = `\`parameters.scope\` is set to '${scope}'`;
  return [
    ...checkReference(field, parameters),
    ...validateEnum(`${field}.scope`, scope, ['Cluster', 'Namespace']),
    ...errorIf(scope === 'Namespace' && namespace === undefined, requiredValue(at, says)),
    ...(scope === 'Namespace' ? validateOptionalString(at, namespace, dnsLabel) : []),
    ...errorIf(scope === 'Cluster' && namespace !== undefined, forbiddenValue(at, says)),
  ];
}
