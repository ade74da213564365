import { deepEqual, keyOf, splitKey } from 'course/kit';

import { enqueueOwnersOnChange, onAnyChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { mirrorEndpoints, mirroringControllerName } from './mirror-endpoints.ts';

/**
 * Mirrors user-written Endpoints of selectorless Services into EndpointSlices, because proxies only
 * read EndpointSlices.
 * Upstream: kubernetes pkg/controller/endpointslicemirroring.
 */
export const component = defineController({
  name: 'endpointslice mirroring',
  parts: [],
  rank: 31,
  queueName: 'endpoint_slice_mirroring',
  role: controllerRole(
    'endpointslicemirroring-controller',
    allow(readVerbs, '', 'endpoints', 'services'),
    allow([...readVerbs, 'create', 'delete', 'update'], 'discovery.k8s.io', 'endpointslices'),
  ),
  start({ client, queue, informer }) {
    const services = informer('services');
    const endpointsInformer = informer('endpoints');
    const slices = informer('endpointslices');
    enqueueOwnersOnChange(queue, 'Endpoints', endpointsInformer, slices);
    onAnyChange(services, (service) => queue.add(keyOf(service)));
    const sync = (key: string) => {
      const { namespace, name } = splitKey(key);
      const service = services.get(namespace, name);
      const endpoints = endpointsInformer.get(namespace, name);
      const isSelectorless = service?.spec && Object.keys(service.spec.selector ?? {}).length === 0;
      const desired = isSelectorless && endpoints ? mirrorEndpoints(endpoints) : [];
      const existing = client
        .list('endpointslices', namespace)
        .items.filter(
          ({ metadata: { labels = {} } }) =>
            labels['kubernetes.io/service-name'] === name &&
            labels['endpointslice.kubernetes.io/managed-by'] === mirroringControllerName,
        );
      for (const { metadata } of existing) {
        if (!desired.some((each) => each.metadata!.name === metadata.name))
          client.delete('endpointslices', namespace, metadata.name);
      }
      for (const slice of desired) {
        const oldSlice = existing.find(({ metadata }) => metadata.name === slice.metadata!.name);
        if (!oldSlice) client.create('endpointslices', slice);
        else if (!deepEqual([oldSlice.endpoints, oldSlice.ports], [slice.endpoints, slice.ports]))
          client.update('endpointslices', { ...oldSlice, ...slice, metadata: oldSlice.metadata });
      }
      return undefined;
    };
    return { controller: { sync } };
  },
});
