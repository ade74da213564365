import type { Quantity } from 'course/kit';
import { type ContainerSources, MissingSource } from '#kubernetes-logic';
import type { Caches } from '../../manager/caches.ts';
import type { FindClaim } from '../resource-claim/pod-claims.ts';
import { getDeviceVariables, getReservedClaims } from './prepare-devices.ts';

/**
 * Looks up the objects that real containers need for their environment and volumes in the kubelet's
 * caches.
 */
export function createContainerSources(
  caches: Caches,
  allocatable: () => Readonly<Record<string, Quantity>>,
  apiAccess?: NonNullable<ContainerSources['apiAccess']>,
): ContainerSources {
  const configMaps = caches.of('configmaps');
  const secrets = caches.of('secrets');
  const claims = caches.of('persistentvolumeclaims');
  const volumes = caches.of('persistentvolumes');
  const services = caches.of('services');
  // The informer only starts with the first Pod that has a claim.
  const findClaim: FindClaim = (...key) => caches.latest('resourceclaims').get(...key);
  return {
    configMap: (namespace, name) => configMaps.get(namespace, name),
    secret: (namespace, name) => secrets.get(namespace, name),
    claim: (namespace, name) => claims.get(namespace, name),
    volume: (name) => volumes.get('', name),
    services() {
      // A container that started before the cache synced would lack the Service variables for its
      // whole life.
      if (services.hasSynced()) return services.list();
      throw new MissingSource('services have not yet been read at least once');
    },
    clusterDns: () => services.get('kube-system', 'kube-dns')?.spec?.clusterIP,
    allocatable,
    checkDevices: (pod) => getReservedClaims(pod, findClaim),
    deviceVariables: (pod, container) => getDeviceVariables(pod, container, findClaim),
    ...(apiAccess && { apiAccess }),
  };
}
