import { compareQuantities, type FieldError, type Quantity } from 'course/kit';
import { forbiddenValue, invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { checkPositive } from '../fields/counts.ts';
import { checkRequiredText, errorIf } from '../fields/rule-lists.ts';
import { dnsLabel, pathSegment } from '../fields/text-formats.ts';
import { checkContainerResourceName } from '../resource-names.ts';

interface Reference {
  readonly kind?: string;
  readonly name?: string;
}

interface Target {
  readonly type?: string;
  readonly value?: Quantity;
  readonly averageValue?: Quantity;
  readonly averageUtilization?: number;
}

/** Where a number comes from. Each type of metric has some of these fields. */
interface Source {
  readonly name?: string;
  readonly container?: string;
  readonly describedObject?: Reference;
  readonly metric?: { readonly name?: string };
  readonly target?: Target;
}

/** The rules for each type of metric, by the name of its field, in the order of the real texts. */
const sources: Readonly<Record<string, (field: string, source: Source) => FieldError[]>> = {
  object: (field, { describedObject, metric, target = {} }) => [
    ...checkReference(`${field}.describedObject`, describedObject),
    ...checkName(`${field}.metric.name`, metric?.name, 'must specify a metric name'),
    ...checkTarget(`${field}.target`, target),
    ...errorIf(
      target.value === undefined && target.averageValue === undefined,
      requiredValue(
        `${field}.target.averageValue`,
        'must set either a target value or averageValue',
      ),
    ),
  ],
  external: (field, { metric, target = {} }) => [
    ...checkName(`${field}.metric.name`, metric?.name, 'must specify a metric name'),
    ...checkTarget(`${field}.target`, target),
    ...errorIf(
      target.value === undefined && target.averageValue === undefined,
      requiredValue(
        `${field}.target.averageValue`,
        'must set either a target value for metric or a per-pod target',
      ),
    ),
    ...errorIf(
      target.value !== undefined && target.averageValue !== undefined,
      forbiddenValue(
        `${field}.target.value`,
        'may not set both a target value for metric and a per-pod target',
      ),
    ),
  ],
  pods: (field, { metric, target = {} }) => [
    ...checkName(`${field}.metric.name`, metric?.name, 'must specify a metric name'),
    ...checkTarget(`${field}.target`, target),
    ...errorIf(
      target.averageValue === undefined,
      requiredValue(`${field}.target.averageValue`, 'must specify a positive target averageValue'),
    ),
  ],
  resource: (field, { name, target }) => [
    ...errorIf(!name, requiredValue(`${field}.name`, 'must specify a resource name')),
    ...checkUsageTarget(`${field}.target`, target),
  ],
  containerResource: (field, { name, container, target }) => [
    ...errorIf(!name, requiredValue(`${field}.name`, 'must specify a resource name')),
    ...(name ? checkContainerResourceName(`${field}.name`, name) : []),
    ...checkRequiredText(`${field}.container`, container, dnsLabel, 'must specify a container'),
    ...checkUsageTarget(`${field}.target`, target),
  ],
};

const types = ['ContainerResource', 'External', 'Object', 'Pods', 'Resource'];

/** What is wrong with a metric of an autoscaler. Upstream: upstream validateMetricSpec. */
export function checkMetric(field: string, metric: { readonly type?: string }): FieldError[] {
  const { type = '' } = metric;
  const given = metric as Readonly<Record<string, Source>>;
  const present = Object.keys(sources).filter((name) => given[name]);
  const expected = types.includes(type) ? type.replace(/^./, (first) => first.toLowerCase()) : '';
  return [
    ...errorIf(!type, requiredValue(`${field}.type`, 'must specify a metric source type')),
    ...validateEnum(`${field}.type`, type, types),
    ...present.slice(0, 1).flatMap((name) => sources[name]!(`${field}.${name}`, given[name]!)),
    ...errorIf(
      expected && !given[expected],
      requiredValue(
        `${field}.${expected}`,
        'must populate information for the given metric source',
      ),
    ),
    ...(present.length > 1 ? present : [])
      .filter((name) => name !== expected)
      .map((name) =>
        forbiddenValue(`${field}.${name}`, 'must populate the given metric source only'),
      ),
  ];
}

/** What is wrong with the kind and the name of what is scaled or measured. */
export function checkReference(field: string, { kind, name }: Reference = {}): FieldError[] {
  return [...checkName(`${field}.kind`, kind), ...checkName(`${field}.name`, name)];
}

function checkName(field: string, name: string | undefined, missing = ''): FieldError[] {
  return checkRequiredText(field, name, pathSegment, missing);
}

function checkUsageTarget(field: string, target: Target = {}): FieldError[] {
  const given = [target.averageUtilization, target.averageValue].filter(
    (each) => each !== undefined,
  );
  return [
    ...checkTarget(field, target),
    ...errorIf(
      given.length === 0,
      requiredValue(
        `${field}.averageUtilization`,
        'must set either a target raw value or a target utilization',
      ),
    ),
    ...errorIf(
      given.length === 2,
      forbiddenValue(
        `${field}.averageValue`,
        'may not set both a target raw value and a target utilization',
      ),
    ),
  ];
}

function checkTarget(field: string, target: Target): FieldError[] {
  const { type = '' } = target;
  return [
    ...errorIf(!type, requiredValue(`${field}.type`, 'must specify a metric target type')),
    ...errorIf(
      !['Utilization', 'Value', 'AverageValue'].includes(type),
      invalidValue(`${field}.type`, type, 'must be either Utilization, Value, or AverageValue'),
    ),
    ...(['value', 'averageValue'] as const)
      .filter((name) => compareQuantities(target[name] ?? '1', '0') <= 0)
      .map((name) => invalidValue(`${field}.${name}`, target[name], 'must be positive')),
    ...checkPositive(`${field}.averageUtilization`, target.averageUtilization),
  ];
}
