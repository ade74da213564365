// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateResourceRequirements.
import {
  compareQuantities,
  type FieldError,
  parseQuantity,
  type Quantity,
  type ResourceRequirements,
} from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { qualifiedName } from '../fields/text-formats.ts';
import { forbiddenIf, invalidIf, requiredIf } from './rules.ts';

const ofContainers = /^(cpu$|memory$|ephemeral-storage$|hugepages-)/;
const ofQuotas =
  /^((limits|requests)\.(cpu|memory|ephemeral-storage)|requests\.(storage|hugepages-.*)|storage|pods|resourcequotas|services(\.nodeports|\.loadbalancers)?|replicationcontrollers|secrets|configmaps|persistentvolumeclaims)$/;

const isHugePages = (name: string): boolean => name.startsWith('hugepages-');
const isNative = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/');

/** What is wrong with what a container wants. */
export function checkResources(
  field: string,
  { limits = {}, requests = {} }: ResourceRequirements = {},
): FieldError[] {
  const names = Object.keys({ ...limits, ...requests });
  const hasOnlyPages =
    names.some(isHugePages) && !names.includes('cpu') && !names.includes('memory');
  return [
    ...Object.entries(limits).flatMap(([name, limit]) => [
      ...checkAmount(`${field}.limits[${name}]`, name, limit),
      ...checkPages(`${field}.limits[${name}]`, name, limit),
    ]),
    ...Object.entries(requests).flatMap(([name, request]) => [
      ...checkAmount(`${field}.requests[${name}]`, name, request),
      ...checkRequest(field, name, request, limits[name]),
      ...checkPages(`${field}.requests[${name}]`, name, request),
    ]),
    ...forbiddenIf(hasOnlyPages, field, 'HugePages require cpu or memory'),
  ];
}

function checkAmount(field: string, name: string, amount: Quantity): FieldError[] {
  const isCounted = !isNative(name) && !name.startsWith('requests.');
  return [
    ...validateString(field, name, findNameProblems),
    ...invalidIf(
      compareQuantities(amount, '0') < 0,
      field,
      amount,
      'must be greater than or equal to 0',
    ),
    ...invalidIf(
      isCounted && parseQuantity(amount).nano % 10n ** 9n !== 0n,
      field,
      amount,
      'must be an integer',
    ),
  ];
}

function findNameProblems(name: string): string[] {
  const wrong = qualifiedName(name);
  if (!isNative(name)) {
    const isExtended =
      !name.startsWith('requests.') && qualifiedName(`requests.${name}`).length === 0;
    return [...wrong, ...(isExtended ? [] : ["doesn't follow extended resource name standard"])];
  }
  if (name.includes('/') || ofContainers.test(name)) return [...wrong];
  const isUnknown = wrong.length === 0 && !ofQuotas.test(name);
  return [
    ...(isUnknown ? ['must be a standard resource type or fully qualified'] : wrong),
    'must be a standard resource for containers',
  ];
}

/** A node promises devices and huge pages only once, so of these a container gets exactly its limit. */
function checkRequest(
  field: string,
  name: string,
  request: Quantity,
  limit: Quantity | undefined,
): FieldError[] {
  const isExact = !isNative(name) || isHugePages(name);
  if (limit === undefined)
    return requiredIf(
      isExact,
      `${field}.limits`,
      'Limit must be set for non overcommitable resources',
    );
  const order = compareQuantities(request, limit);
  if (order === 0 || (order < 0 && !isExact)) return [];
  const wanted = isExact ? 'equal to' : 'less than or equal to';
  return [
    invalidValue(`${field}.requests`, request, `must be ${wanted} ${name} limit of ${limit}`),
  ];
}

function checkPages(field: string, name: string, amount: Quantity): FieldError[] {
  if (!isHugePages(name)) return [];
  const [size] = /(?<=^hugepages-)[1-9]\d*([KMGTPE]i|[kMGTPE])?$/.exec(name) ?? [];
  const isWhole = size && parseQuantity(amount).nano % parseQuantity(size).nano === 0n;
  return invalidIf(
    !isWhole,
    field,
    amount,
    `${amount} is not positive integer multiple of ${name}`,
  );
}
