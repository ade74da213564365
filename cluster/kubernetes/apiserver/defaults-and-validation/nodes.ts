import {
  deepEqual,
  type FieldError,
  type Node,
  type ResourceStrategy,
  type Taint,
} from 'course/kit';
import { duplicateValue, forbiddenValue, validateString } from '#apimachinery';
import { asGoStruct } from './fields/go-struct.ts';
import { labelValue, qualifiedName } from './fields/text-formats.ts';
import { duplicateIf, errorIf, invalidIf, validateRequiredEnum } from './fields/validators.ts';
import { cidr } from './network/ip-addresses.ts';
import { taintEffects } from './pods/validate-tolerations.ts';
import { validateResourceQuantity } from './resource-names.ts';

const notReadyTaint = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' } as const;

/**
 * The strategy for Nodes. A new node is tainted so that no Pods are scheduled on it before it's
 * ready.
 * Upstream: ValidateNode and the TaintNodesByCondition admission plugin.
 */
export const nodeStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, status } = object as Node;
    return {
      ...object,
      ...(spec && { spec: defaultPodCidrs(spec) }),
      ...(status?.capacity && { status: { allocatable: status.capacity, ...status } }),
    };
  },
  admit(object, old) {
    const { spec } = object as Node;
    const { taints = [] } = spec ?? {};
    if (old || taints.some((taint) => isSameTaint(taint, notReadyTaint))) return object;
    return { ...object, spec: { ...spec, taints: [...taints, notReadyTaint] } };
  },
  validate(object, old) {
    const { spec = {}, status } = object as Node;
    const { taints = [], podCIDRs = [] } = spec;
    return [
      // The real apiserver also reports these under `metadata.taints`.
      ...taints.flatMap((taint, i) =>
        validateTaint(`metadata.taints[${i}]`, taint, taints.slice(0, i)),
      ),
      ...validateNodeStatus(status),
      ...validatePodCidrs(podCIDRs),
      ...validateNodeUpdate(spec, (old as Node | undefined)?.spec),
    ];
  },
};

/** Keeps `podCIDR` and `podCIDRs` in sync. If they differ, the older field, `podCIDR`, wins. */
function defaultPodCidrs(spec: NonNullable<Node['spec']>): NonNullable<Node['spec']> {
  const { podCIDRs = [] } = spec;
  const podCIDR = spec.podCIDR || podCIDRs[0];
  if (!podCIDR) return spec;
  return { ...spec, podCIDR, podCIDRs: podCIDR === podCIDRs[0] ? podCIDRs : [podCIDR] };
}

function isSameTaint(a: Taint, b: Taint): boolean {
  return a.key === b.key && a.effect === b.effect;
}

function validateTaint(path: string, taint: Taint, earlierTaints: readonly Taint[]): FieldError[] {
  const { key = '', value = '', effect } = taint;
  const goTaint = asGoStruct({ ...taint, key, value }, ['key', 'value', 'effect', 'timeAdded']);
  return [
    ...validateString(`${path}.key`, key, qualifiedName),
    ...validateString(`${path}.value`, value, labelValue),
    ...validateRequiredEnum(`${path}.effect`, effect, taintEffects),
    ...errorIf(
      earlierTaints.some((other) => isSameTaint(other, taint)),
      {
        ...duplicateValue(path, goTaint),
        detail: 'taints must be unique by key and effect pair',
      },
    ),
  ];
}

function validateNodeStatus(status: Node['status'] = {}): FieldError[] {
  const { addresses = [] } = status;
  return [
    ...(['capacity', 'allocatable'] as const).flatMap((list) =>
      Object.entries(status[list] ?? {}).flatMap(([name, amount]) =>
        validateResourceQuantity(`status.${list}.${name}`, name, amount),
      ),
    ),
    ...addresses.flatMap((address, i) =>
      duplicateIf(
        addresses.slice(0, i).some((other) => deepEqual(other, address)),
        `status.addresses[${i}]`,
        asGoStruct(address, ['type', 'address']),
      ),
    ),
  ];
}

function validatePodCidrs(ranges: readonly string[]): FieldError[] {
  const families = new Set(ranges.map((range) => range.includes(':')));
  return [
    ...ranges.flatMap((range, i) => validateString(`spec.podCIDRs[${i}]`, range, cidr)),
    ...invalidIf(
      families.size < ranges.length,
      'spec.podCIDRs',
      ranges,
      'may specify no more than one CIDR for each IP family',
    ),
  ];
}

/** Rejects changes to `podCIDRs` and `providerID` once they're set. */
function validateNodeUpdate(spec: NonNullable<Node['spec']>, old: Node['spec'] = {}): FieldError[] {
  const messageNames = { podCIDRs: 'podCIDR', providerID: 'providerID' } as const;
  return (['podCIDRs', 'providerID'] as const)
    .filter((name) => old[name]?.length && !deepEqual(spec[name], old[name]))
    .map((name) =>
      forbiddenValue(
        `spec.${name}`,
        `node updates may not change ${messageNames[name]} except from "" to valid`,
      ),
    );
}
