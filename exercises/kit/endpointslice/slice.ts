import { keyOf } from '../controller/object-key.ts';
import type { EndpointPort, EndpointSlice, Service, Stored, StringMap } from '../kubernetes.ts';
import type { AddressType } from './address-type.ts';

const serviceName = 'kubernetes.io/service-name';
const managedBy = 'endpointslice.kubernetes.io/managed-by';
const headless = 'service.kubernetes.io/headless';
const controllerName = 'endpointslice-controller.k8s.io';

/**
 * The labels of a Service's slices: its own, and three that it cannot overrule.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/utils.go, setEndpointSliceLabels.
 */
export function sliceLabels({ metadata, spec }: Stored<Service>): StringMap {
  const { [headless]: _, ...labels } = metadata.labels ?? {};
  const hasIp = spec?.clusterIP && spec.clusterIP !== 'None';
  return {
    ...labels,
    ...(!hasIp && { [headless]: '' }),
    [serviceName]: metadata.name,
    [managedBy]: controllerName,
  };
}

/** A new slice of a Service, without endpoints. */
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
 * A copy of a stored slice with the labels, ports and endpoints of `fresh`. All else stays as it was: its name, and the
 * resourceVersion, without which an update could overwrite what others wrote.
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

/** Whether a slice belongs to this very Service, and not to an older one of the same name. */
export function isSliceOf({ metadata }: Stored<EndpointSlice>, service: Stored<Service>): boolean {
  return metadata.ownerReferences?.some(({ uid }) => uid === service.metadata.uid) === true;
}

/** The key of the Service whose slice this is; undefined if people or another controller look after it. */
export function serviceKeyOf({ metadata }: Stored<EndpointSlice>): string | undefined {
  const { [serviceName]: name, [managedBy]: by } = metadata.labels ?? {};
  if (by !== controllerName || !name) return undefined;
  return keyOf({ metadata: { namespace: metadata.namespace ?? '', name } });
}
