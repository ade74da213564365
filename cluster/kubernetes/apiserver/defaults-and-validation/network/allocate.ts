import { ApiError, deepEqual, type Service, type ServicePort, type ServiceSpec } from 'course/kit';
import type { AddressRange } from './address-range.ts';
import { needsHealthCheck, needsNodePorts } from './default-service.ts';
import { dropLeftovers } from './drop-leftovers.ts';

/** Ports of nodes that Services may open. */
export const nodePorts = { first: 30_000, last: 32_767 } as const;

/** Gives a Service its address and its ports on the nodes, and lets it keep them. Upstream: kubernetes pkg/registry/core/service/storage/alloc.go. */
export function allocate(
  service: Service,
  old: Service | undefined,
  others: readonly Service[],
  range: AddressRange,
): Service {
  const known = old?.spec ?? {};
  const spec = old ? dropLeftovers(service.spec ?? {}, known) : (service.spec ?? {});
  const wasBalancer = known.type === 'LoadBalancer' && spec.type !== 'LoadBalancer';
  return {
    ...service,
    spec: {
      ...spec,
      ...giveAddress(spec, known, others, range),
      ...(needsNodePorts(spec) && givePorts(spec, known, others)),
    },
    ...(wasBalancer && { status: { ...service.status, loadBalancer: {} } }),
  };
}

/** The ports that Services have open on the nodes. */
export function listNodePorts(services: readonly Service[]): Set<number | undefined> {
  return new Set(
    services.flatMap(({ spec = {} }) => [
      spec.healthCheckNodePort,
      ...(spec.ports ?? []).map(({ nodePort }) => nodePort),
    ]),
  );
}

/** Such a Service has neither an address nor Pods, so it does not matter which families the cluster has. */
export function isBare({ clusterIP, selector = {} }: ServiceSpec): boolean {
  return clusterIP === 'None' && Object.keys(selector).length === 0;
}

function giveAddress(
  spec: ServiceSpec,
  known: ServiceSpec,
  others: readonly Service[],
  range: AddressRange,
): Partial<ServiceSpec> {
  const isKept = !spec.clusterIPs?.length || deepEqual(spec.clusterIPs, known.clusterIPs);
  if (spec.type === 'ExternalName')
    return spec.clusterIP && isKept ? { clusterIPs: [spec.clusterIP] } : {};
  // Validation refuses a list without its first address.
  if (!isKept && !spec.clusterIP && !known.clusterIP) return {};
  const taken = new Set(others.map((other) => other.spec?.clusterIP ?? ''));
  const clusterIP = spec.clusterIP ?? known.clusterIP ?? range.findFree(taken);
  if (!clusterIP) throw refuseAll(`failed to allocate IP for the Service: ${range.text} is full`);
  return {
    clusterIP,
    ...(isKept && { clusterIPs: [clusterIP] }),
    ...giveFamilies({ ...spec, clusterIP }, known),
  };
}

function giveFamilies(spec: ServiceSpec, known: ServiceSpec): Partial<ServiceSpec> {
  const usual = isBare(spec) ? 'RequireDualStack' : 'SingleStack';
  const { ipFamilyPolicy = known.ipFamilyPolicy ?? usual } = spec;
  const named = spec.ipFamilies?.length ? spec.ipFamilies : ['IPv4'];
  if (ipFamilyPolicy === 'SingleStack') {
    const isKept = deepEqual(named, known.ipFamilies);
    return { ipFamilyPolicy, ipFamilies: isKept ? named.slice(0, 1) : named };
  }
  const other = named[0] === 'IPv4' ? 'IPv6' : 'IPv4';
  return { ipFamilyPolicy, ipFamilies: isBare(spec) && !named[1] ? [...named, other] : named };
}

function givePorts(
  spec: ServiceSpec,
  known: ServiceSpec,
  others: readonly Service[],
): Partial<ServiceSpec> {
  const asked = listNodePorts([{ spec }]);
  const taken = listNodePorts([...others, { spec }, { spec: known }]);
  const ports: ServicePort[] = [];
  for (const port of spec.ports ?? []) {
    const before = known.ports?.find(({ name }) => name === port.name)?.nodePort;
    // TCP and UDP of one port share their number.
    const twin = [...ports, ...spec.ports!].find(
      (each) => each.port === port.port && each.nodePort,
    );
    const give = () =>
      spec.allocateLoadBalancerNodePorts === false
        ? undefined
        : (twin?.nodePort ?? takePort(taken));
    const nodePort = port.nodePort ?? (asked.has(before) ? give() : (before ?? give()));
    ports.push(nodePort ? { ...port, nodePort } : port);
  }
  return {
    ...(spec.ports && { ports }),
    ...(needsHealthCheck(spec) && {
      healthCheckNodePort: spec.healthCheckNodePort ?? known.healthCheckNodePort ?? takePort(taken),
    }),
  };
}

function takePort(taken: Set<number | undefined>): number {
  for (let port = nodePorts.first; port <= nodePorts.last; port++) {
    if (taken.has(port)) continue;
    taken.add(port);
    return port;
  }
  throw refuseAll('failed to allocate a nodePort: range is full');
}

function refuseAll(message: string): ApiError {
  return new ApiError({ code: 500, reason: 'InternalError', message });
}
