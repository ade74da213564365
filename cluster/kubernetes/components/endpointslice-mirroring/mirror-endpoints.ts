import type { EndpointSlice, EndpointSubset, Endpoints, Stored } from 'course/kit';

/** The `managed-by` label value that upstream's controller puts on its slices. */
export const mirroringControllerName = 'endpointslicemirroring-controller.k8s.io';

/** Converts an Endpoints object to EndpointSlices, one for each subset that has an address. */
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
        'endpointslice.kubernetes.io/managed-by': mirroringControllerName,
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
      ...toSliceEndpoints(subset.addresses, true),
      ...toSliceEndpoints(subset.notReadyAddresses, false),
    ],
  }));
}

function hasAddress({ addresses = [], notReadyAddresses = [] }: EndpointSubset): boolean {
  return addresses.length + notReadyAddresses.length > 0;
}

function toSliceEndpoints(addresses: EndpointSubset['addresses'] = [], ready: boolean) {
  return addresses.map(({ ip, hostname, nodeName, targetRef }) => ({
    addresses: [ip],
    conditions: { ready },
    ...(hostname && { hostname }),
    ...(nodeName && { nodeName }),
    ...(targetRef && { targetRef }),
  }));
}
