import {
  compareQuantities,
  type FieldError,
  type LimitRange,
  type LimitRangeItem,
  quantityMilliValue,
  type ResourceStrategy,
} from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { qualifiedName } from './fields/text-formats.ts';
import { duplicateIf, forbiddenIf, invalidIf, requiredIf } from './fields/validators.ts';
import {
  isExtendedResource,
  validateContainerResourceName,
  validateResourceName,
} from './resource-names.ts';

/**
 * The strategy for LimitRanges.
 * Upstream: kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_LimitRangeItem, and
 * ValidateLimitRange.
 */
export const limitRangeStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...range } = object as LimitRange;
    return spec
      ? { ...range, spec: { ...spec, limits: (spec.limits ?? []).map(defaultLimitRangeItem) } }
      : object;
  },
  validate(object) {
    const limits = (object as LimitRange).spec?.limits ?? [];
    return limits.flatMap((item, i) => [
      ...validateType(`spec.limits[${i}].type`, item.type),
      ...duplicateIf(
        limits.findIndex(({ type }) => type === item.type) < i,
        `spec.limits[${i}].type`,
        item.type ?? '',
      ),
      ...validateLimitRangeItem(`spec.limits[${i}]`, item),
    ]);
  },
};

/**
 * For containers, the default limit falls back to `max`, and the default request to the default
 * limit, then to `min`.
 */
function defaultLimitRangeItem(item: LimitRangeItem): LimitRangeItem {
  if (item.type !== 'Container') return item;
  const limits = { ...item.max, ...item.default };
  const requests = { ...item.min, ...limits, ...item.defaultRequest };
  const isEmpty = Object.keys(requests).length === 0;
  return isEmpty ? item : { ...item, default: limits, defaultRequest: requests };
}

function validateType(path: string, type = ''): FieldError[] {
  const errors = validateString(path, type, qualifiedName);
  if (errors.length > 0 || /^(Pod|Container|PersistentVolumeClaim)$|\//.test(type)) return errors;
  return [invalidValue(path, type, 'must be a standard limit type or fully qualified')];
}

const limitFields = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;

function validateLimitRangeItem(path: string, item: LimitRangeItem): FieldError[] {
  const { type, min, max } = item;
  const validateName =
    type === 'Pod' || type === 'Container' ? validateContainerResourceName : validateResourceName;
  const namesIn = (list: (typeof limitFields)[number]) => Object.keys(item[list] ?? {});
  const isForbidden = (list: string) => type === 'Pod' && list.startsWith('default');
  const names = new Set(limitFields.filter((list) => !isForbidden(list)).flatMap(namesIn));
  const effectiveItem = type === 'Pod' ? { ...item, default: {}, defaultRequest: {} } : item;
  return [
    ...limitFields.flatMap((list) =>
      isForbidden(list)
        ? forbiddenIf(
            namesIn(list).length,
            `${path}.${list}`,
            "may not be specified when `type` is 'Pod'",
          )
        : namesIn(list).flatMap((name) => validateName(`${path}.${list}[${name}]`, name)),
    ),
    ...requiredIf(
      type === 'PersistentVolumeClaim' && !min?.storage && !max?.storage,
      `${path}.limits`,
      'either minimum or maximum storage value is required, but neither was provided',
    ),
    ...[...names].flatMap((name) => [
      ...validateOrdering(path, effectiveItem, name),
      ...validateRatio(`${path}.maxLimitRequestRatio[${name}]`, effectiveItem, name),
      ...validateOvercommit(`${path}.defaultRequest[${name}]`, effectiveItem, name),
    ]),
  ];
}

/**
 * Each row has a field, the field that it must not exceed, which of the two gets the error, and
 * their labels in upstream's message.
 */
const orderingRules = [
  ['min', 'max', 'min', 'min', 'max'],
  ['min', 'defaultRequest', 'defaultRequest', 'min', 'default request'],
  ['defaultRequest', 'max', 'defaultRequest', 'default request', 'max'],
  ['defaultRequest', 'default', 'defaultRequest', 'default request', 'default limit'],
  ['min', 'default', 'default', 'min', 'default'],
  ['default', 'max', 'default', 'default', 'max'],
] as const;

function validateOrdering(path: string, item: LimitRangeItem, name: string): FieldError[] {
  return orderingRules.flatMap(([lower, upper, errorField, lowerLabel, upperLabel]) => {
    const low = item[lower]?.[name];
    const high = item[upper]?.[name];
    if (!low || !high || compareQuantities(low, high) <= 0) return [];
    const message = `${lowerLabel} value ${low} is greater than ${upperLabel} value ${high}`;
    // The error quotes the value of `errorField`, except for `default`, where upstream quotes the
    // bound instead.
    const quotesLow = (errorField === lower) !== (errorField === 'default');
    return [invalidValue(`${path}.${errorField}[${name}]`, quotesLow ? low : high, message)];
  });
}

function validateRatio(path: string, item: LimitRangeItem, name: string): FieldError[] {
  const [ratio, min, max] = [item.maxLimitRequestRatio, item.min, item.max].map(
    (list) => list?.[name],
  );
  if (!ratio) return [];
  const maxRatio = min && max ? quantityMilliValue(max) / quantityMilliValue(min) : Number.NaN;
  const value = quantityMilliValue(ratio) / 1000;
  return [
    ...invalidIf(value < 1, path, ratio, `ratio ${ratio} is less than 1`),
    ...invalidIf(
      value > maxRatio,
      path,
      ratio,
      `ratio ${ratio} is greater than max/min = ${maxRatio.toFixed(6)}`,
    ),
  ];
}

/**
 * Extended resources and huge pages can't be overcommitted, so the request must equal the limit.
 */
function validateOvercommit(path: string, item: LimitRangeItem, name: string): FieldError[] {
  const limit = item.default?.[name];
  const request = item.defaultRequest?.[name];
  const mustEqualLimit = isExtendedResource(name) || name.startsWith('hugepages-');
  const message = `default value ${limit} must equal to defaultRequest value ${request} in ${name}`;
  return invalidIf(
    mustEqualLimit && limit && request && compareQuantities(limit, request) !== 0,
    path,
    request,
    message,
  );
}
