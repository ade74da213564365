import type { Endpoint, Node, Pod, Service, Stored } from '../kubernetes.ts';
import { type AddressType, familyOf } from './address-type.ts';

/**
 * How a Pod is listed in slices of one family: its addresses, name, node, zone and hostname. Its conditions are missing.
 * `node` is where it runs, if that is known. What is absent or empty is left out.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/utils.go, podToEndpoint.
 */
export function podEndpoint(
  { metadata, spec, status }: Stored<Pod>,
  service: Stored<Service>,
  family: AddressType,
  node?: Node,
): Endpoint {
  const { namespace, name, uid } = metadata;
  const { nodeName, hostname, subdomain } = spec ?? {};
  const zone = node?.metadata?.labels?.['topology.kubernetes.io/zone'];
  const addresses = status?.podIPs?.flatMap(({ ip }) =>
    ip && familyOf(ip) === family ? [ip] : [],
  );
  return {
    addresses: addresses ?? [],
    targetRef: { kind: 'Pod', name, uid, ...(namespace && { namespace }) },
    ...(nodeName && { nodeName }),
    ...(zone && { zone }),
    ...(hostname && subdomain === service.metadata.name && { hostname }),
  };
}
