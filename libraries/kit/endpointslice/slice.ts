import { keyOf } from '../controller/object-key.ts';
import type { EndpointPort, EndpointSlice, Service, Stored, StringMap } from '../kubernetes.ts';
import type { AddressType } from './address-type.ts';

const serviceNameLabel = 'kubernetes.io/service-name';
const managedByLabel = 'endpointslice.kubernetes.io/managed-by';
const headlessLabel = 'service.kubernetes.io/headless';
const controllerName = 'endpointslice-controller.k8s.io';

/**
 * Returns the labels for a Service's slices: its own, plus three that it can't override.
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/utils.go, setEndpointSliceLabels.
 */
export function sliceLabels({ metadata, spec }: Stored<Service>): StringMap {
  const { [headlessLabel]: _, ...labels } = metadata.labels ?? {};
  const hasIp = spec?.clusterIP && spec.clusterIP !== 'None';
  return {
    ...labels,
    ...(!hasIp && { [headlessLabel]: '' }),
    [serviceNameLabel]: metadata.name,
    [managedByLabel]: controllerName,
  };
}

/** Returns a new slice for a Service, with no endpoints. */
export function newSlice(
  service: Stored<Service>,
  addressType: AddressType,
  ports: readonly EndpointPort[],
): EndpointSlice {
  const { namespace = 'default', name, uid } = service.metadata;
  const owner = { apiVersion: 'v1', kind: 'Service', name, uid };
  return {
    metadata: {
      generateName: `${name}-`,
      namespace,
      labels: sliceLabels(service),
      ownerReferences: [{ ...owner, controller: true, blockOwnerDeletion: true }],
    },
    addressType,
    ports: [...ports],
    endpoints: [],
  };
}

/**
 * Returns a copy of a stored slice with the labels, ports and endpoints of `fresh`. It keeps everything else, including the
 * name and the resourceVersion, which protects other writers' changes.
 */
export function rewriteSlice(
  slice: Stored<EndpointSlice>,
  fresh: EndpointSlice,
): Stored<EndpointSlice> {
  const { metadata, ports, endpoints } = fresh;
  const labels = metadata?.labels ?? {};
  return {
    ...slice,
    metadata: { ...slice.metadata, labels },
    endpoints,
    ...(ports && { ports }),
  };
}

/** Reports whether a slice belongs to this Service, rather than to an earlier one with the same name. */
export function isSliceOf({ metadata }: Stored<EndpointSlice>, service: Stored<Service>): boolean {
  return metadata.ownerReferences?.some(({ uid }) => uid === service.metadata.uid) === true;
}

/** Returns the key of a slice's Service, or undefined if a user or another controller manages the slice. */
export function serviceKeyOf({ metadata }: Stored<EndpointSlice>): string | undefined {
  const { [serviceNameLabel]: name, [managedByLabel]: manager } = metadata.labels ?? {};
  if (manager !== controllerName || !name) return undefined;
  return keyOf({ metadata: { namespace: metadata.namespace ?? '', name } });
}
