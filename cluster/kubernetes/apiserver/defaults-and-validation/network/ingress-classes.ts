import type {
  FieldError,
  IngressClass,
  IngressClassParametersReference,
  ResourceStrategy,
  TypedLocalObjectReference,
} from 'course/kit';
import { invalidValue, requiredValue, validateEnum, validateString } from '#apimachinery';
import { dnsLabel, dnsSubdomain, pathSegment } from '../fields/text-formats.ts';
import {
  forbiddenIf,
  invalidIf,
  requiredIf,
  validateImmutableField,
  validateMaxLength,
  validateOptionalString,
  validateRequiredString,
} from '../fields/validators.ts';

/**
 * The strategy for IngressClasses.
 * Upstream: kubernetes pkg/apis/networking/validation/validation.go, ValidateIngressClass.
 */
export const ingressClassStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as IngressClass;
    if (!spec?.parameters) return object;
    return { ...object, spec: { ...spec, parameters: { scope: 'Cluster', ...spec.parameters } } };
  },
  validate(object, old) {
    const { controller = '', parameters } = (object as IngressClass).spec ?? {};
    const oldController = (old as IngressClass | undefined)?.spec?.controller;
    return [
      ...(oldController
        ? validateImmutableField('spec.controller', controller, oldController)
        : []),
      ...validateMaxLength('spec.controller', controller.length, 250),
      ...validateController('spec.controller', controller),
      ...(parameters ? validateParameters('spec.parameters', parameters) : []),
    ];
  },
};

/** Validates a reference to an object of any kind. */
export function validateTypedReference(
  path: string,
  { apiGroup, kind, name }: TypedLocalObjectReference,
): FieldError[] {
  return [
    ...validateOptionalString(`${path}.apiGroup`, apiGroup, dnsSubdomain),
    ...validateRequiredString(`${path}.kind`, kind, pathSegment),
    ...validateRequiredString(`${path}.name`, name, pathSegment),
  ];
}

const httpPathPattern = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";

function validateController(path: string, name: string): FieldError[] {
  if (name === '') return [requiredValue(path)];
  const [, domain, controllerPath] = /^([^/]+)\/(.+)$/s.exec(name) ?? [];
  if (!domain || !controllerPath)
    return [invalidValue(path, name, 'must be a domain-prefixed path (such as "acme.io/foo")')];
  const message = `Invalid path (regex used for validation is '${httpPathPattern}')`;
  return [
    ...validateString(path, domain, dnsSubdomain),
    ...invalidIf(
      !new RegExp(`^${httpPathPattern}$`).test(controllerPath),
      path,
      controllerPath,
      message,
    ),
  ];
}

function validateParameters(
  path: string,
  parameters: IngressClassParametersReference,
): FieldError[] {
  const { scope, namespace } = parameters;
  const namespacePath = `${path}.namespace`;
  const message = `\`parameters.scope\` is set to '${scope}'`;
  return [
    ...validateTypedReference(path, parameters),
    ...validateEnum(`${path}.scope`, scope, ['Cluster', 'Namespace']),
    ...requiredIf(scope === 'Namespace' && namespace === undefined, namespacePath, message),
    ...(scope === 'Namespace' ? validateOptionalString(namespacePath, namespace, dnsLabel) : []),
    ...forbiddenIf(scope === 'Cluster' && namespace !== undefined, namespacePath, message),
  ];
}
