import { compareQuantities, type FieldError, type Quantity, quantityMilliValue } from 'course/kit';
import { checkText, invalidValue } from '#apimachinery';
import { qualifiedName } from './text-formats.ts';

/** Amounts of resources by their names. */
export type ResourceList = Readonly<Record<string, Quantity>>;

const divisible =
  /^(cpu|memory|storage|ephemeral-storage|.*\.(cpu|memory|storage|ephemeral-storage))$/;

/** What is wrong with amounts: none is below 0, and there is no half of a device. Settled by ValidateResourceQuantityValue. */
export function checkAmounts(field: string, amounts: ResourceList = {}): FieldError[] {
  return Object.entries(amounts).flatMap(([name, amount]) => {
    const at = `${field}[${name}]`;
    if (compareQuantities(amount, '0') < 0)
      return [invalidValue(at, amount, 'must be greater than or equal to 0')];
    const isHalf = !divisible.test(name) && quantityMilliValue(amount) % 1000 !== 0;
    return isHalf ? [invalidValue(at, amount, 'must be an integer')] : [];
  });
}

const containerResources = ['cpu', 'memory', 'ephemeral-storage'];

/** What is wrong with what a container wants. Settled by ValidateContainerResourceRequirements. */
export function checkResources(
  field: string,
  {
    limits = {},
    requests = {},
  }: { readonly limits?: ResourceList; readonly requests?: ResourceList } = {},
): FieldError[] {
  return [
    ...checkResourceNames(`${field}.limits`, limits),
    ...checkAmounts(`${field}.limits`, limits),
    ...checkResourceNames(`${field}.requests`, requests),
    ...checkAmounts(`${field}.requests`, requests),
    ...Object.entries(requests).flatMap(([name, request]) => {
      const limit = limits[name];
      if (limit === undefined || compareQuantities(request, limit) <= 0) return [];
      const detail = `must be less than or equal to ${name} limit of ${limit}`;
      return [invalidValue(`${field}.requests`, request, detail)];
    }),
  ];
}

function checkResourceNames(field: string, amounts: ResourceList): FieldError[] {
  return Object.keys(amounts).flatMap((name) => {
    const at = `${field}[${name}]`;
    const wrong = checkText(at, name, qualifiedName);
    const isKnown = containerResources.includes(name) || /\/|^hugepages-/.test(name);
    if (wrong.length > 0 || isKnown) return wrong;
    return [
      invalidValue(at, name, 'must be a standard resource type or fully qualified'),
      invalidValue(at, name, 'must be a standard resource for containers'),
    ];
  });
}
