import { deepEqual, keyOf, splitKey } from 'course/kit';

import { enqueueOwnersOnChange, onAnyChange } from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, read } from '../roles.ts';
import { manager, mirrorEndpoints } from './mirror-endpoints.ts';

/**
 * People can say themselves who is behind a Service without a selector, with an Endpoints object. Whoever sends connections reads
 * only EndpointSlices, so they get the same there. Upstream: kubernetes pkg/controller/endpointslicemirroring.
 */
export const component = defineController({
  name: 'endpointslice mirroring',
  parts: [],
  rank: 31,
  queueName: 'endpoint_slice_mirroring',
  role: controllerRole(
    'endpointslicemirroring-controller',
    allow(read, '', 'endpoints', 'services'),
    allow([...read, 'create', 'delete', 'update'], 'discovery.k8s.io', 'endpointslices'),
  ),
  tells: {},
  start({ client, queue, informer }) {
    const [services, all] = [informer('services'), informer('endpoints')];
    const slices = informer('endpointslices');
    enqueueOwnersOnChange(queue, 'Endpoints', all, slices);
    onAnyChange(services, (service) => queue.add(keyOf(service)));
    const sync = (key: string) => {
      const { namespace, name } = splitKey(key);
      const service = services.get(namespace, name);
      const endpoints = all.get(namespace, name);
      const isOwn = service?.spec && Object.keys(service.spec.selector ?? {}).length === 0;
      const wanted = isOwn && endpoints ? mirrorEndpoints(endpoints) : [];
      const present = client
        .list('endpointslices', namespace)
        .items.filter(
          ({ metadata: { labels = {} } }) =>
            labels['kubernetes.io/service-name'] === name &&
            labels['endpointslice.kubernetes.io/managed-by'] === manager,
        );
      for (const { metadata } of present)
        if (!wanted.some((each) => each.metadata!.name === metadata.name))
          client.delete('endpointslices', namespace, metadata.name);
      for (const slice of wanted) {
        const before = present.find(({ metadata }) => metadata.name === slice.metadata!.name);
        if (!before) client.create('endpointslices', slice);
        else if (!deepEqual([before.endpoints, before.ports], [slice.endpoints, slice.ports]))
          client.update('endpointslices', { ...before, ...slice, metadata: before.metadata });
      }
      return undefined;
    };
    return { controller: { sync } };
  },
});
