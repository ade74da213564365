import {
  deepEqual,
  type FieldError,
  type Node,
  type ResourceStrategy,
  type Taint,
} from 'course/kit';
import { duplicateValue, forbiddenValue, invalidValue, validateString } from '#apimachinery';
import { asGoStruct } from './fields/go-struct.ts';
import { checkRequiredChoice, errorIf } from './fields/rule-lists.ts';
import { labelValue, qualifiedName } from './fields/text-formats.ts';
import { cidr } from './network/ip-addresses.ts';
import { taintEffects } from './pods/validate-tolerations.ts';
import { checkAmount } from './resource-names.ts';

const notReady = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' } as const;

/** Upstream: upstream ValidateNode, and by the admission plugin TaintNodesByCondition: no Pod comes before the node is ready. */
export const nodeStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, status } = object as Node;
    return {
      ...object,
      ...(spec && { spec: fillRanges(spec) }),
      ...(status?.capacity && { status: { allocatable: status.capacity, ...status } }),
    };
  },
  admit(object, old) {
    const { spec } = object as Node;
    const { taints = [] } = spec ?? {};
    if (old || taints.some((taint) => isSameTaint(taint, notReady))) return object;
    return { ...object, spec: { ...spec, taints: [...taints, notReady] } };
  },
  validate(object, old) {
    const { spec = {}, status } = object as Node;
    const { taints = [], podCIDRs = [] } = spec;
    return [
      // The real server says `metadata.taints`, too.
      ...taints.flatMap((taint, i) =>
        checkTaint(`metadata.taints[${i}]`, taint, taints.slice(0, i)),
      ),
      ...checkStatus(status),
      ...checkRanges(podCIDRs),
      ...checkUpdate(spec, (old as Node | undefined)?.spec),
    ];
  },
};

/** The addresses of its Pods stand in two fields. The older one wins where they differ. */
function fillRanges(spec: NonNullable<Node['spec']>): NonNullable<Node['spec']> {
  const { podCIDRs = [] } = spec;
  const podCIDR = spec.podCIDR || podCIDRs[0];
  if (!podCIDR) return spec;
  return { ...spec, podCIDR, podCIDRs: podCIDR === podCIDRs[0] ? podCIDRs : [podCIDR] };
}

function isSameTaint(a: Taint, b: Taint): boolean {
  return a.key === b.key && a.effect === b.effect;
}

function checkTaint(field: string, taint: Taint, before: readonly Taint[]): FieldError[] {
  const { key = '', value = '', effect } = taint;
  const quoted = asGoStruct({ ...taint, key, value }, ['key', 'value', 'effect', 'timeAdded']);
  return [
    ...validateString(`${field}.key`, key, qualifiedName),
    ...validateString(`${field}.value`, value, labelValue),
    ...checkRequiredChoice(`${field}.effect`, effect, taintEffects),
    ...errorIf(
      before.some((other) => isSameTaint(other, taint)),
      {
        ...duplicateValue(field, quoted),
        detail: 'taints must be unique by key and effect pair',
      },
    ),
  ];
}

function checkStatus(status: Node['status'] = {}): FieldError[] {
  const { addresses = [] } = status;
  return [
    ...(['capacity', 'allocatable'] as const).flatMap((list) =>
      Object.entries(status[list] ?? {}).flatMap(([name, amount]) =>
        checkAmount(`status.${list}.${name}`, name, amount),
      ),
    ),
    ...addresses.flatMap((address, i) =>
      errorIf(
        addresses.slice(0, i).some((other) => deepEqual(other, address)),
        duplicateValue(`status.addresses[${i}]`, asGoStruct(address, ['type', 'address'])),
      ),
    ),
  ];
}

function checkRanges(ranges: readonly string[]): FieldError[] {
  const families = new Set(ranges.map((range) => range.includes(':')));
  return [
    ...ranges.flatMap((range, i) => validateString(`spec.podCIDRs[${i}]`, range, cidr)),
    ...errorIf(
      families.size < ranges.length,
      invalidValue('spec.podCIDRs', ranges, 'may specify no more than one CIDR for each IP family'),
    ),
  ];
}

/** What a node was given once, it keeps. */
function checkUpdate(spec: NonNullable<Node['spec']>, old: Node['spec'] = {}): FieldError[] {
  const fixed = { podCIDRs: 'podCIDR', providerID: 'providerID' } as const;
  return (['podCIDRs', 'providerID'] as const)
    .filter((name) => old[name]?.length && !deepEqual(spec[name], old[name]))
    .map((name) =>
      forbiddenValue(
        `spec.${name}`,
        `node updates may not change ${fixed[name]} except from "" to valid`,
      ),
    );
}
