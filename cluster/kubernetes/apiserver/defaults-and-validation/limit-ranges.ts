import {
  compareQuantities,
  type FieldError,
  type LimitRange,
  type LimitRangeItem,
  quantityMilliValue,
  type ResourceStrategy,
} from 'course/kit';
import {
  duplicateValue,
  forbiddenValue,
  invalidValue,
  requiredValue,
  validateString,
} from '#apimachinery';
import { errorIf } from './fields/rule-lists.ts';
import { qualifiedName } from './fields/text-formats.ts';
import {
  checkContainerResourceName,
  checkResourceName,
  isExtendedResource,
} from './resource-names.ts';

/** Upstream: kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_LimitRangeItem, and by ValidateLimitRange. */
export const limitRangeStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...range } = object as LimitRange;
    return spec ? { ...range, spec: { ...spec, limits: (spec.limits ?? []).map(fill) } } : object;
  },
  validate(object) {
    const limits = (object as LimitRange).spec?.limits ?? [];
    return limits.flatMap((item, i) => [
      ...checkType(`spec.limits[${i}].type`, item.type),
      ...errorIf(
        limits.findIndex(({ type }) => type === item.type) < i,
        duplicateValue(`spec.limits[${i}].type`, item.type ?? ''),
      ),
      ...checkItem(`spec.limits[${i}]`, item),
    ]);
  },
};

/** What is limited has a usual value. A request is by default as large as its limit. */
function fill(item: LimitRangeItem): LimitRangeItem {
  if (item.type !== 'Container') return item;
  const usual = { ...item.max, ...item.default };
  const requests = { ...item.min, ...usual, ...item.defaultRequest };
  const isEmpty = Object.keys(requests).length === 0;
  return isEmpty ? item : { ...item, default: usual, defaultRequest: requests };
}

function checkType(field: string, type = ''): FieldError[] {
  const wrong = validateString(field, type, qualifiedName);
  if (wrong.length > 0 || /^(Pod|Container|PersistentVolumeClaim)$|\//.test(type)) return wrong;
  return [invalidValue(field, type, 'must be a standard limit type or fully qualified')];
}

const lists = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;

function checkItem(field: string, item: LimitRangeItem): FieldError[] {
  const { type, min, max } = item;
  const checkName =
    type === 'Pod' || type === 'Container' ? checkContainerResourceName : checkResourceName;
  const namesIn = (list: (typeof lists)[number]) => Object.keys(item[list] ?? {});
  const isRefused = (list: string) => type === 'Pod' && list.startsWith('default');
  const names = new Set(lists.filter((list) => !isRefused(list)).flatMap(namesIn));
  const read = type === 'Pod' ? { ...item, default: {}, defaultRequest: {} } : item;
  return [
    ...lists.flatMap((list) =>
      isRefused(list)
        ? errorIf(
            namesIn(list).length,
            forbiddenValue(`${field}.${list}`, "may not be specified when `type` is 'Pod'"),
          )
        : namesIn(list).flatMap((name) => checkName(`${field}.${list}[${name}]`, name)),
    ),
    ...errorIf(
      type === 'PersistentVolumeClaim' && !min?.storage && !max?.storage,
      requiredValue(
        `${field}.limits`,
        'either minimum or maximum storage value is required, but neither was provided',
      ),
    ),
    ...[...names].flatMap((name) => [
      ...checkOrder(field, read, name),
      ...checkRatio(`${field}.maxLimitRequestRatio[${name}]`, read, name),
      ...checkOvercommit(`${field}.defaultRequest[${name}]`, read, name),
    ]),
  ];
}

/** Which amount is not above which other, which of the two is blamed, and what the real texts call them. */
const orders = [
  ['min', 'max', 'min', 'min', 'max'],
  ['min', 'defaultRequest', 'defaultRequest', 'min', 'default request'],
  ['defaultRequest', 'max', 'defaultRequest', 'default request', 'max'],
  ['defaultRequest', 'default', 'defaultRequest', 'default request', 'default limit'],
  ['min', 'default', 'default', 'min', 'default'],
  ['default', 'max', 'default', 'default', 'max'],
] as const;

function checkOrder(field: string, item: LimitRangeItem, name: string): FieldError[] {
  return orders.flatMap(([lower, upper, blamed, lowerWords, upperWords]) => {
    const [low, high] = [item[lower]?.[name], item[upper]?.[name]];
    if (!low || !high || compareQuantities(low, high) <= 0) return [];
    const why = `${lowerWords} value ${low} is greater than ${upperWords} value ${high}`;
    // For a default, the real text quotes the bound.
    const quotesLow = (blamed === lower) !== (blamed === 'default');
    return [invalidValue(`${field}.${blamed}[${name}]`, quotesLow ? low : high, why)];
  });
}

function checkRatio(field: string, item: LimitRangeItem, name: string): FieldError[] {
  const [ratio, min, max] = [item.maxLimitRequestRatio, item.min, item.max].map(
    (list) => list?.[name],
  );
  if (!ratio) return [];
  const most = min && max ? quantityMilliValue(max) / quantityMilliValue(min) : Number.NaN;
  const value = quantityMilliValue(ratio) / 1000;
  return [
    ...errorIf(value < 1, invalidValue(field, ratio, `ratio ${ratio} is less than 1`)),
    ...errorIf(
      value > most,
      invalidValue(field, ratio, `ratio ${ratio} is greater than max/min = ${most.toFixed(6)}`),
    ),
  ];
}

/** Nobody can ask for less of a device or of huge pages than they may use. */
function checkOvercommit(field: string, item: LimitRangeItem, name: string): FieldError[] {
  const [limit, request] = [item.default?.[name], item.defaultRequest?.[name]];
  const isExact = isExtendedResource(name) || name.startsWith('hugepages-');
  const why = `default value ${limit} must equal to defaultRequest value ${request} in ${name}`;
  return errorIf(
    isExact && limit && request && compareQuantities(limit, request) !== 0,
    invalidValue(field, request, why),
  );
}
