import { deepEqual, type Service, type ServicePort, type ServiceSpec } from 'course/kit';
import { serverError } from '../../../objects/server-errors.ts';
import type { AddressRange } from './address-range.ts';
import { needsHealthCheck, needsNodePorts } from './default-service.ts';
import { dropTypeDependentFields } from './drop-type-dependent-fields.ts';

/** The range of ports that Services may open on nodes. */
export const nodePortRange = { first: 30_000, last: 32_767 } as const;

/**
 * Allocates a Service's ClusterIP and node ports. A value in the request wins, then the one in the
 * stored Service (`old`), and otherwise a free one is picked. `others` are the cluster's other
 * Services. Conflicts are left to `validateAllocation`.
 * Upstream: kubernetes pkg/registry/core/service/storage/alloc.go.
 */
export function allocate(
  service: Service,
  old: Service | undefined,
  others: readonly Service[],
  range: AddressRange,
): Service {
  const oldSpec = old?.spec ?? {};
  const spec = old ? dropTypeDependentFields(service.spec ?? {}, oldSpec) : (service.spec ?? {});
  const wasLoadBalancer = oldSpec.type === 'LoadBalancer' && spec.type !== 'LoadBalancer';
  return {
    ...service,
    spec: {
      ...spec,
      ...allocateClusterIp(spec, oldSpec, others, range),
      ...(needsNodePorts(spec) && allocateNodePorts(spec, oldSpec, others)),
    },
    ...(wasLoadBalancer && { status: { ...service.status, loadBalancer: {} } }),
  };
}

/** Returns the node ports that these Services use. */
export function listNodePorts(services: readonly Service[]): Set<number | undefined> {
  return new Set(
    services.flatMap(({ spec = {} }) => [
      spec.healthCheckNodePort,
      ...(spec.ports ?? []).map(({ nodePort }) => nodePort),
    ]),
  );
}

/**
 * Such a Service has neither an address nor Pods, so the cluster's IP families don't constrain it.
 */
export function isHeadlessWithoutSelector({ clusterIP, selector = {} }: ServiceSpec): boolean {
  return clusterIP === 'None' && Object.keys(selector).length === 0;
}

function allocateClusterIp(
  spec: ServiceSpec,
  oldSpec: ServiceSpec,
  others: readonly Service[],
  range: AddressRange,
): Partial<ServiceSpec> {
  const isUnchanged = !spec.clusterIPs?.length || deepEqual(spec.clusterIPs, oldSpec.clusterIPs);
  if (spec.type === 'ExternalName')
    return spec.clusterIP && isUnchanged ? { clusterIPs: [spec.clusterIP] } : {};
  // Validation rejects `clusterIPs` without `clusterIP`.
  if (!isUnchanged && !spec.clusterIP && !oldSpec.clusterIP) return {};
  const taken = new Set(others.map((service) => service.spec?.clusterIP ?? ''));
  const clusterIP = spec.clusterIP ?? oldSpec.clusterIP ?? range.findFree(taken);
  if (!clusterIP) throw serverError(`failed to allocate IP for the Service: ${range.text} is full`);
  return {
    clusterIP,
    ...(isUnchanged && { clusterIPs: [clusterIP] }),
    ...initIpFamilies({ ...spec, clusterIP }, oldSpec),
  };
}

function initIpFamilies(spec: ServiceSpec, oldSpec: ServiceSpec): Partial<ServiceSpec> {
  const defaultPolicy = isHeadlessWithoutSelector(spec) ? 'RequireDualStack' : 'SingleStack';
  const { ipFamilyPolicy = oldSpec.ipFamilyPolicy ?? defaultPolicy } = spec;
  const families = spec.ipFamilies?.length ? spec.ipFamilies : ['IPv4'];
  if (ipFamilyPolicy === 'SingleStack') {
    const isUnchanged = deepEqual(families, oldSpec.ipFamilies);
    return { ipFamilyPolicy, ipFamilies: isUnchanged ? families.slice(0, 1) : families };
  }
  const otherFamily = families[0] === 'IPv4' ? 'IPv6' : 'IPv4';
  return {
    ipFamilyPolicy,
    ipFamilies:
      isHeadlessWithoutSelector(spec) && !families[1] ? [...families, otherFamily] : families,
  };
}

function allocateNodePorts(
  spec: ServiceSpec,
  oldSpec: ServiceSpec,
  others: readonly Service[],
): Partial<ServiceSpec> {
  const requested = listNodePorts([{ spec }]);
  const taken = listNodePorts([...others, { spec }, { spec: oldSpec }]);
  const ports: ServicePort[] = [];
  for (const port of spec.ports ?? []) {
    const oldNodePort = oldSpec.ports?.find(({ name }) => name === port.name)?.nodePort;
    // The TCP and UDP entries for one port share a node port.
    const samePort = [...ports, ...spec.ports!].find(
      (each) => each.port === port.port && each.nodePort,
    );
    const allocateOne = () =>
      spec.allocateLoadBalancerNodePorts === false
        ? undefined
        : (samePort?.nodePort ?? takeFreePort(taken));
    const nodePort =
      port.nodePort ??
      (requested.has(oldNodePort) ? allocateOne() : (oldNodePort ?? allocateOne()));
    ports.push(nodePort ? { ...port, nodePort } : port);
  }
  return {
    ...(spec.ports && { ports }),
    ...(needsHealthCheck(spec) && {
      healthCheckNodePort:
        spec.healthCheckNodePort ?? oldSpec.healthCheckNodePort ?? takeFreePort(taken),
    }),
  };
}

function takeFreePort(taken: Set<number | undefined>): number {
  for (let port = nodePortRange.first; port <= nodePortRange.last; port++) {
    if (taken.has(port)) continue;
    taken.add(port);
    return port;
  }
  throw serverError('failed to allocate a nodePort: range is full');
}
