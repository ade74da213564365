import type { Endpoint, Node, Pod, Service, Stored } from '../kubernetes.ts';
import { type AddressType, familyOf } from './address-type.ts';

/**
 * Returns a Pod's endpoint for one IP family: its addresses, name, node, zone and hostname, but no conditions. Omits
 * missing or empty values. `node` is where it runs, if known.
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
