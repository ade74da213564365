import type { FieldError, Service } from 'course/kit';
import { invalidValue } from '#apimachinery';
import { type AddressRange, isAddress } from './address-range.ts';
import { nodePorts } from './allocate.ts';

/** What is wrong with an address or a port that a Service asks for. Settled by kubernetes pkg/registry/core/service/ipallocator and portallocator. */
export function checkAllocation(
  service: Service,
  old: Service | undefined,
  others: readonly Service[],
  range: AddressRange,
): FieldError[] {
  return [...checkAddress(service, old, others, range), ...checkNodePorts(service, others)];
}

function checkAddress(
  { spec = {} }: Service,
  old: Service | undefined,
  others: readonly Service[],
  range: AddressRange,
): FieldError[] {
  const { clusterIP } = spec;
  const known = old?.spec?.clusterIP;
  if (!clusterIP || clusterIP === known) return [];
  if (known) return [invalidValue('spec.clusterIPs[0]', [clusterIP], 'may not change once set')];
  if (clusterIP === 'None') return [];
  if (!isAddress(clusterIP)) {
    const why = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
    return [invalidValue('spec.clusterIPs[0]', clusterIP, why)];
  }
  const refuse = (why: string) => [
    invalidValue('spec.clusterIPs', [clusterIP], `failed to allocate IP ${clusterIP}: ${why}`),
  ];
  if (!range.includes(clusterIP))
    return refuse(
      `the provided IP (${clusterIP}) is not in the valid range. The range of valid IPs is ${range.text}`,
    );
  const isTaken = others.some((other) => other.spec?.clusterIP === clusterIP);
  return isTaken ? refuse('provided IP is already allocated') : [];
}

function checkNodePorts({ spec = {} }: Service, others: readonly Service[]): FieldError[] {
  const { first, last } = nodePorts;
  const taken = new Set(
    others.flatMap((other) => other.spec?.ports ?? []).map((port) => port.nodePort),
  );
  return (spec.ports ?? []).flatMap(({ nodePort }, i) => {
    if (!nodePort || spec.type === 'ClusterIP') return [];
    const field = `spec.ports[${i}].nodePort`;
    if (nodePort < first || nodePort > last) {
      const why = `provided port is not in the valid range. The range of valid ports is ${first}-${last}`;
      return [invalidValue(field, nodePort, why)];
    }
    return taken.has(nodePort)
      ? [invalidValue(field, nodePort, 'provided port is already allocated')]
      : [];
  });
}
