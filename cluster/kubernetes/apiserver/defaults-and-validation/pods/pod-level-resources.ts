// Defaults and validation for `spec.resources`, which all of a Pod's containers share.
// Upstream: kubernetes pkg/apis/core/v1/defaults.go, defaultPodRequests, and
// pkg/apis/core/validation/validation.go, validatePodResources.

import {
  compareQuantities,
  type FieldError,
  formatQuantity,
  type PodSpec,
  type Quantity,
} from 'course/kit';
import { forbiddenValue, validateEnum } from '#apimachinery';
import { getPodResources } from '../../admission/quotas/quota-usage.ts';
import { forbiddenIf, invalidIf } from '../fields/validators.ts';
import { validateResourceName } from '../resource-names.ts';
import { isHugePages, validateResourceRequirements } from './validate-resources.ts';

type Field = 'requests' | 'limits';
type NameFilter = (name: string) => boolean;

const isCpuOrMemory: NameFilter = (name) => name === 'cpu' || name === 'memory';
const isSupported: NameFilter = (name) => isCpuOrMemory(name) || isHugePages(name);

/**
 * If the Pod has limits, defaults each missing request to its containers' total, or else to the
 * limit. A huge page limit defaults to the containers' total too.
 */
export function defaultPodLevelResources(spec: PodSpec): PodSpec {
  const { resources = {} } = spec;
  if (Object.keys({ ...resources.limits, ...resources.requests }).length === 0) return spec;
  const needsLimit: NameFilter = (name) => isHugePages(name) && !resources.requests?.[name];
  const limits = { ...sumContainers(spec, 'limits', needsLimit), ...resources.limits };
  if (Object.keys(limits).length === 0) return spec;
  const requests = {
    ...Object.fromEntries(Object.entries(limits).filter(([name]) => isSupported(name))),
    ...sumContainers(spec, 'requests', isCpuOrMemory),
    ...resources.requests,
  };
  return { ...spec, resources: { ...resources, limits, requests } };
}

/** Validates a Pod's own requests and limits, and that its containers fit within them. */
export function validatePodLevelResources(path: string, spec: PodSpec): FieldError[] {
  const { resources, os } = spec;
  if (!resources) return [];
  if (os?.name === 'windows') return [forbiddenValue(path, 'may not be set for a windows pod')];
  return [
    ...forbiddenIf(
      resources.claims,
      `${path}.claims`,
      'claims may not be set for Resources at pod-level',
    ),
    ...validateResourceRequirements(path, resources, validateName),
    ...validateTotals(path, spec, 'requests', isSupported),
    ...validateTotals(path, spec, 'limits', isHugePages),
    ...validateContainerLimits(path, spec),
  ];
}

function sumContainers(
  spec: PodSpec,
  field: Field,
  includes: NameFilter,
): Record<string, Quantity> {
  const totals = Object.entries(getPodResources(spec, field)).filter(([name]) => includes(name));
  return Object.fromEntries(totals.map(([name, total]) => [name, formatQuantity(total)]));
}

function validateName(path: string, name: string): FieldError[] {
  const errors = validateResourceName(path, name);
  if (errors.length > 0 || isSupported(name)) return errors;
  return validateEnum(path, name, ['cpu', 'hugepages-', 'memory']);
}

function validateTotals(
  path: string,
  spec: PodSpec,
  field: Field,
  includes: NameFilter,
): FieldError[] {
  return Object.entries(sumContainers(spec, field, includes)).flatMap(([name, total]) => {
    const amount = spec.resources?.[field]?.[name];
    const detail = `must be greater than or equal to aggregate container ${field} of ${total}`;
    return invalidIf(exceeds(total, amount), `${path}.${field}[${name}]`, amount, detail);
  });
}

function validateContainerLimits(
  path: string,
  { containers = [], resources }: PodSpec,
): FieldError[] {
  return containers.flatMap((container, i) =>
    Object.entries(container.resources?.limits ?? {}).flatMap(([name, limit]) => {
      const podLimit = resources?.limits?.[name];
      const field = `${path}.containers[${i}][${name}].limits`;
      const detail = `must be less than or equal to pod limits of ${podLimit}`;
      return invalidIf(exceeds(limit, podLimit), field, limit, detail);
    }),
  );
}

function exceeds(amount: Quantity, max: Quantity | undefined): boolean {
  return max !== undefined && compareQuantities(amount, max) > 0;
}
