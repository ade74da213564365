import {
  type CrossVersionObjectReference,
  compareQuantities,
  type FieldError,
  type MetricTarget,
} from 'course/kit';
import { forbiddenValue, invalidValue, validateEnum } from '#apimachinery';
import { validatePositive } from '../fields/counts.ts';
import { dnsLabel, pathSegment } from '../fields/text-formats.ts';
import {
  forbiddenIf,
  invalidIf,
  requiredIf,
  validateRequiredString,
} from '../fields/validators.ts';
import { validateContainerResourceName } from '../resource-names.ts';

/** The fields of all metric sources. Each metric type uses a subset of them. */
interface MetricSource {
  readonly name?: string;
  readonly container?: string;
  readonly describedObject?: Partial<CrossVersionObjectReference>;
  readonly metric?: { readonly name?: string };
  readonly target?: Partial<MetricTarget>;
}

/**
 * The validator for each metric type, keyed by field name, in the order that upstream reports
 * errors.
 */
const sourceValidators: Readonly<
  Record<string, (field: string, source: MetricSource) => FieldError[]>
> = {
  object: (field, { describedObject, metric, target = {} }) => [
    ...validateCrossVersionObjectReference(`${field}.describedObject`, describedObject),
    ...validateRequiredName(`${field}.metric.name`, metric?.name, 'must specify a metric name'),
    ...validateMetricTarget(`${field}.target`, target),
    ...requiredIf(
      target.value === undefined && target.averageValue === undefined,
      `${field}.target.averageValue`,
      'must set either a target value or averageValue',
    ),
  ],
  external: (field, { metric, target = {} }) => [
    ...validateRequiredName(`${field}.metric.name`, metric?.name, 'must specify a metric name'),
    ...validateMetricTarget(`${field}.target`, target),
    ...requiredIf(
      target.value === undefined && target.averageValue === undefined,
      `${field}.target.averageValue`,
      'must set either a target value for metric or a per-pod target',
    ),
    ...forbiddenIf(
      target.value !== undefined && target.averageValue !== undefined,
      `${field}.target.value`,
      'may not set both a target value for metric and a per-pod target',
    ),
  ],
  pods: (field, { metric, target = {} }) => [
    ...validateRequiredName(`${field}.metric.name`, metric?.name, 'must specify a metric name'),
    ...validateMetricTarget(`${field}.target`, target),
    ...requiredIf(
      target.averageValue === undefined,
      `${field}.target.averageValue`,
      'must specify a positive target averageValue',
    ),
  ],
  resource: (field, { name, target }) => [
    ...requiredIf(!name, `${field}.name`, 'must specify a resource name'),
    ...validateUsageTarget(`${field}.target`, target),
  ],
  containerResource: (field, { name, container, target }) => [
    ...requiredIf(!name, `${field}.name`, 'must specify a resource name'),
    ...(name ? validateContainerResourceName(`${field}.name`, name) : []),
    ...validateRequiredString(
      `${field}.container`,
      container,
      dnsLabel,
      'must specify a container',
    ),
    ...validateUsageTarget(`${field}.target`, target),
  ],
};

const metricTypes = ['ContainerResource', 'External', 'Object', 'Pods', 'Resource'];

/** Validates one metric of a HorizontalPodAutoscaler. Upstream: validateMetricSpec. */
export function validateMetricSpec(
  field: string,
  metric: { readonly type?: string },
): FieldError[] {
  const { type = '' } = metric;
  const sourcesByName = metric as Readonly<Record<string, MetricSource>>;
  const present = Object.keys(sourceValidators).filter((name) => sourcesByName[name]);
  const expected = metricTypes.includes(type)
    ? type.replace(/^./, (first) => first.toLowerCase())
    : '';
  return [
    ...requiredIf(!type, `${field}.type`, 'must specify a metric source type'),
    ...validateEnum(`${field}.type`, type, metricTypes),
    ...present
      .slice(0, 1)
      .flatMap((name) => sourceValidators[name]!(`${field}.${name}`, sourcesByName[name]!)),
    ...requiredIf(
      expected && !sourcesByName[expected],
      `${field}.${expected}`,
      'must populate information for the given metric source',
    ),
    ...(present.length > 1 ? present : [])
      .filter((name) => name !== expected)
      .map((name) =>
        forbiddenValue(`${field}.${name}`, 'must populate the given metric source only'),
      ),
  ];
}

/** Validates the kind and name of the object that is scaled or measured. */
export function validateCrossVersionObjectReference(
  field: string,
  { kind, name }: Partial<CrossVersionObjectReference> = {},
): FieldError[] {
  return [
    ...validateRequiredName(`${field}.kind`, kind),
    ...validateRequiredName(`${field}.name`, name),
  ];
}

function validateRequiredName(
  field: string,
  name: string | undefined,
  requiredDetail = '',
): FieldError[] {
  return validateRequiredString(field, name, pathSegment, requiredDetail);
}

function validateUsageTarget(field: string, target: Partial<MetricTarget> = {}): FieldError[] {
  const setTargets = [target.averageUtilization, target.averageValue].filter(
    (each) => each !== undefined,
  );
  return [
    ...validateMetricTarget(field, target),
    ...requiredIf(
      setTargets.length === 0,
      `${field}.averageUtilization`,
      'must set either a target raw value or a target utilization',
    ),
    ...forbiddenIf(
      setTargets.length === 2,
      `${field}.averageValue`,
      'may not set both a target raw value and a target utilization',
    ),
  ];
}

function validateMetricTarget(field: string, target: Partial<MetricTarget>): FieldError[] {
  const { type = '' } = target;
  return [
    ...requiredIf(!type, `${field}.type`, 'must specify a metric target type'),
    ...invalidIf(
      !['Utilization', 'Value', 'AverageValue'].includes(type),
      `${field}.type`,
      type,
      'must be either Utilization, Value, or AverageValue',
    ),
    ...(['value', 'averageValue'] as const)
      .filter((name) => compareQuantities(target[name] ?? '1', '0') <= 0)
      .map((name) => invalidValue(`${field}.${name}`, target[name], 'must be positive')),
    ...validatePositive(`${field}.averageUtilization`, target.averageUtilization),
  ];
}
