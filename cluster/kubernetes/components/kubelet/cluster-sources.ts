import type { Quantity } from 'course/kit';
import { type ContainerSources, MissingSource } from '#small-cluster';
import type { Caches } from '../../manager/caches.ts';

/** What real containers are given, as a kubelet's own caches have it. */
export function clusterSources(
  caches: Caches,
  allocatable: () => Readonly<Record<string, Quantity>>,
  apiAccess?: NonNullable<ContainerSources['apiAccess']>,
): ContainerSources {
  const [configMaps, secrets, claims, volumes, services] = [
    caches.of('configmaps'),
    caches.of('secrets'),
    caches.of('persistentvolumeclaims'),
    caches.of('persistentvolumes'),
    caches.of('services'),
  ];
  return {
    configMap: (namespace, name) => configMaps.get(namespace, name),
    secret: (namespace, name) => secrets.get(namespace, name),
    claim: (namespace, name) => claims.get(namespace, name),
    volume: (name) => volumes.get('', name),
    services() {
      // A container that starts too early would miss them for all of its life.
      if (services.hasSynced()) return services.list();
      throw new MissingSource('services have not yet been read at least once');
    },
    allocatable,
    ...(apiAccess && { apiAccess }),
  };
}
