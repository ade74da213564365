import type { EndpointSlice, EndpointSubset, Endpoints, Stored } from 'course/kit';

/** By this name the real controller marks its slices. */
export const manager = 'endpointslicemirroring-controller.k8s.io';

/** The slices that say the same as an object of the old kind, one for each of its subsets that has an address. */
export function mirrorEndpoints(endpoints: Stored<Endpoints>): EndpointSlice[] {
  const { name, namespace, uid, labels } = endpoints.metadata;
  const owner = { apiVersion: 'v1', kind: 'Endpoints', name, uid };
  return (endpoints.subsets ?? []).filter(hasAddress).map((subset, index) => ({
    metadata: {
      name: `${name}-mirror-${index + 1}`,
      namespace,
      labels: {
        ...labels,
        'kubernetes.io/service-name': name,
        'endpointslice.kubernetes.io/managed-by': manager,
      },
      ownerReferences: [{ ...owner, controller: true, blockOwnerDeletion: true }],
    },
    addressType: 'IPv4',
    ports: (subset.ports ?? []).map(({ name: port = '', protocol = 'TCP', ...rest }) => ({
      name: port,
      protocol,
      ...rest,
    })),
    endpoints: [
      ...listPlaces(subset.addresses, true),
      ...listPlaces(subset.notReadyAddresses, false),
    ],
  }));
}

function hasAddress({ addresses = [], notReadyAddresses = [] }: EndpointSubset): boolean {
  return addresses.length + notReadyAddresses.length > 0;
}

function listPlaces(addresses: EndpointSubset['addresses'] = [], ready: boolean) {
  return addresses.map(({ ip, hostname, nodeName, targetRef }) => ({
    addresses: [ip],
    conditions: { ready },
    ...(hostname && { hostname }),
    ...(nodeName && { nodeName }),
    ...(targetRef && { targetRef }),
  }));
}
