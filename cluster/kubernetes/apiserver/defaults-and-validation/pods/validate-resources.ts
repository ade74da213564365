// Validation of resource requests and limits.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateResourceRequirements.

import {
  type ContainerResizePolicy,
  compareQuantities,
  type FieldError,
  parseQuantity,
  type Quantity,
  type ResourceRequirements,
} from 'course/kit';
import { invalidValue } from '#apimachinery';
import { enumOf, type Rule, required } from '../fields/rules.ts';
import { qualifiedName } from '../fields/text-formats.ts';
import { duplicateIf, forbiddenIf, invalidIf, requiredIf } from '../fields/validators.ts';
import { validateContainerResourceName } from '../resource-names.ts';

export const isHugePages = (name: string): boolean => name.startsWith('hugepages-');
const isNative = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/');

/** Validates requests and limits. By default, the resource names must be those of a container. */
export function validateResourceRequirements(
  path: string,
  { limits = {}, requests = {} }: ResourceRequirements = {},
  validateName: Rule<string> = validateContainerResource,
): FieldError[] {
  const names = Object.keys({ ...limits, ...requests });
  const hasOnlyHugePages =
    names.some(isHugePages) && !names.includes('cpu') && !names.includes('memory');
  return [
    ...Object.entries(limits).flatMap(([name, limit]) => [
      ...validateName(`${path}.limits[${name}]`, name),
      ...validateAmount(`${path}.limits[${name}]`, name, limit),
      ...validateHugePages(`${path}.limits[${name}]`, name, limit),
    ]),
    ...Object.entries(requests).flatMap(([name, request]) => [
      ...validateName(`${path}.requests[${name}]`, name),
      ...validateAmount(`${path}.requests[${name}]`, name, request),
      ...validateRequest(path, name, request, limits[name]),
      ...validateHugePages(`${path}.requests[${name}]`, name, request),
    ]),
    ...forbiddenIf(hasOnlyHugePages, path, 'HugePages require cpu or memory'),
  ];
}

function validateAmount(path: string, name: string, amount: Quantity): FieldError[] {
  const mustBeInteger = !isNative(name) && !name.startsWith('requests.');
  return [
    ...invalidIf(
      compareQuantities(amount, '0') < 0,
      path,
      amount,
      'must be greater than or equal to 0',
    ),
    ...invalidIf(
      mustBeInteger && parseQuantity(amount).nano % 10n ** 9n !== 0n,
      path,
      amount,
      'must be an integer',
    ),
  ];
}

function validateContainerResource(path: string, name: string): FieldError[] {
  const isExtended = () =>
    !name.startsWith('requests.') && qualifiedName(`requests.${name}`).length === 0;
  const detail = "doesn't follow extended resource name standard";
  return [
    ...validateContainerResourceName(path, name),
    ...invalidIf(!isNative(name) && !isExtended(), path, name, detail),
  ];
}

/**
 * Validates a request against its limit. Extended resources and huge pages can't be overcommitted,
 * so the two must be equal.
 */
function validateRequest(
  path: string,
  name: string,
  request: Quantity,
  limit: Quantity | undefined,
): FieldError[] {
  const mustEqualLimit = !isNative(name) || isHugePages(name);
  if (limit === undefined)
    return requiredIf(
      mustEqualLimit,
      `${path}.limits`,
      'Limit must be set for non overcommitable resources',
    );
  const order = compareQuantities(request, limit);
  if (order === 0 || (order < 0 && !mustEqualLimit)) return [];
  const relation = mustEqualLimit ? 'equal to' : 'less than or equal to';
  return [
    invalidValue(`${path}.requests`, request, `must be ${relation} ${name} limit of ${limit}`),
  ];
}

function validateHugePages(path: string, name: string, amount: Quantity): FieldError[] {
  if (!isHugePages(name)) return [];
  const [pageSize] = /(?<=^hugepages-)[1-9]\d*([KMGTPE]i|[kMGTPE])?$/.exec(name) ?? [];
  const isMultiple = pageSize && parseQuantity(amount).nano % parseQuantity(pageSize).nano === 0n;
  return invalidIf(
    !isMultiple,
    path,
    amount,
    `${amount} is not positive integer multiple of ${name}`,
  );
}

/** Validates a container's `resizePolicy`. As upstream, most errors name the list, not the entry. */
export function validateResizePolicy(
  path: string,
  policies: readonly ContainerResizePolicy[] = [],
  podRestartPolicy?: string,
): FieldError[] {
  return policies.flatMap(({ resourceName = '', restartPolicy = '' }, i) => [
    ...duplicateIf(
      policies.slice(0, i).some((other) => other.resourceName === resourceName),
      `${path}[${i}]`,
      resourceName,
    ),
    ...required(enumOf('cpu', 'memory'))(path, resourceName),
    ...required(enumOf('NotRequired', 'RestartContainer'))(path, restartPolicy),
    ...invalidIf(
      podRestartPolicy === 'Never' && restartPolicy !== 'NotRequired',
      path,
      restartPolicy,
      "must be 'NotRequired' when `restartPolicy` is 'Never'",
    ),
  ]);
}
