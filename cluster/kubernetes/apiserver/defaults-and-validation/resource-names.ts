import { compareQuantities, type FieldError, type Quantity, quantityMilliValue } from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { errorIf } from './fields/rule-lists.ts';
import { qualifiedName } from './fields/text-formats.ts';

const ofContainers = /^(cpu|memory|ephemeral-storage|hugepages-.*)$/;
const counted =
  /^(pods|resourcequotas|services(\.(nodeports|loadbalancers))?|replicationcontrollers|secrets|configmaps|persistentvolumeclaims)$/;
const summed =
  /^((requests|limits)\.(cpu|memory|ephemeral-storage)|requests\.(storage|hugepages-.*))$/;

/** True for the names without a domain that a quota can limit. */
export function isQuotaResource(name: string): boolean {
  return [ofContainers, counted, summed].some((names) => names.test(name));
}

/** What is wrong with the name of a resource: it is one of Kubernetes, or it has a domain. Upstream: upstream validateResourceName. */
export function checkResourceName(field: string, name: string): FieldError[] {
  const wrong = validateString(field, name, qualifiedName);
  if (wrong.length > 0 || name.includes('/') || name === 'storage' || isQuotaResource(name))
    return wrong;
  return [invalidValue(field, name, 'must be a standard resource type or fully qualified')];
}

/** The same for what a container can have. */
export function checkContainerResourceName(field: string, name: string): FieldError[] {
  return [
    ...checkResourceName(field, name),
    ...errorIf(
      !name.includes('/') && !ofContainers.test(name),
      invalidValue(field, name, 'must be a standard resource for containers'),
    ),
  ];
}

/** True for devices and the like, which have a domain of somebody else. */
export function isExtendedResource(name: string): boolean {
  return name.includes('/') && !name.includes('kubernetes.io/') && !name.startsWith('requests.');
}

/** No amount is below 0, and there is no half of an object or of a device. Upstream: upstream ValidateResourceQuantityValue. */
export function checkAmount(field: string, name: string, amount: Quantity): FieldError[] {
  const isWhole = counted.test(name) || isExtendedResource(name);
  return [
    ...errorIf(
      compareQuantities(amount, '0') < 0,
      invalidValue(field, amount, 'must be greater than or equal to 0'),
    ),
    ...errorIf(
      isWhole && quantityMilliValue(amount) % 1000 !== 0,
      invalidValue(field, amount, 'must be an integer'),
    ),
  ];
}
