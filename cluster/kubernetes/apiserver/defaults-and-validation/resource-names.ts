import { compareQuantities, type FieldError, type Quantity, quantityMilliValue } from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { qualifiedName } from './fields/text-formats.ts';
import { invalidIf } from './fields/validators.ts';

const containerResources = /^(cpu|memory|ephemeral-storage|hugepages-.*)$/;
const objectCountResources =
  /^(pods|resourcequotas|services(\.(nodeports|loadbalancers))?|replicationcontrollers|secrets|configmaps|persistentvolumeclaims)$/;
const computeQuotaResources =
  /^((requests|limits)\.(cpu|memory|ephemeral-storage)|requests\.(storage|hugepages-.*))$/;

/** Returns true for the standard (unprefixed) resource names that a quota can limit. */
export function isQuotaResource(name: string): boolean {
  return [containerResources, objectCountResources, computeQuotaResources].some((pattern) =>
    pattern.test(name),
  );
}

/**
 * Validates that a resource name is either a standard one or has a domain prefix.
 * Upstream: validateResourceName.
 */
export function validateResourceName(path: string, name: string): FieldError[] {
  const errors = validateString(path, name, qualifiedName);
  if (errors.length > 0 || name.includes('/') || name === 'storage' || isQuotaResource(name))
    return errors;
  return [invalidValue(path, name, 'must be a standard resource type or fully qualified')];
}

/** Validates the name of a resource that a container requests. */
export function validateContainerResourceName(path: string, name: string): FieldError[] {
  return [
    ...validateResourceName(path, name),
    ...invalidIf(
      !name.includes('/') && !containerResources.test(name),
      path,
      name,
      'must be a standard resource for containers',
    ),
  ];
}

/** Returns true for resources with a third-party domain, such as devices. */
export function isExtendedResource(name: string): boolean {
  return name.includes('/') && !name.includes('kubernetes.io/') && !name.startsWith('requests.');
}

/**
 * Validates that a quantity isn't negative, and is an integer for object counts and extended
 * resources.
 * Upstream: ValidateResourceQuantityValue.
 */
export function validateResourceQuantity(
  path: string,
  name: string,
  amount: Quantity,
): FieldError[] {
  const mustBeInteger = objectCountResources.test(name) || isExtendedResource(name);
  return [
    ...invalidIf(
      compareQuantities(amount, '0') < 0,
      path,
      amount,
      'must be greater than or equal to 0',
    ),
    ...invalidIf(
      mustBeInteger && quantityMilliValue(amount) % 1000 !== 0,
      path,
      amount,
      'must be an integer',
    ),
  ];
}
