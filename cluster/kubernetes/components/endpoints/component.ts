import {
  deepEqual,
  type EndpointSlice,
  type EndpointSubset,
  keyOf,
  type Stored,
  splitKey,
} from 'course/kit';
import { findObject, onAnyChange } from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, read } from '../roles.ts';

const serviceName = 'kubernetes.io/service-name';

/**
 * Keeps for each Service what `kubectl get endpoints` shows: the addresses of its EndpointSlices, in one object of the old kind.
 * The real endpoints controller looks for the Pods itself. Upstream: kubernetes pkg/controller/endpoint/endpoints_controller.go.
 */
export const component = defineController({
  name: 'endpoints controller',
  parts: [],
  rank: 45,
  queueName: 'endpoint',
  role: controllerRole(
    'endpoint-controller',
    allow(read, '', 'services'),
    allow(read, 'discovery.k8s.io', 'endpointslices'),
    allow([...read, 'create', 'delete', 'update'], '', 'endpoints'),
  ),
  tells: {},
  start({ client, queue, informer }) {
    const [services, slices] = [informer('services'), informer('endpointslices')];
    onAnyChange(services, (service) => queue.add(keyOf(service)));
    onAnyChange(slices, ({ metadata: { namespace, labels } }) => {
      const name = labels?.[serviceName];
      if (name) queue.add(keyOf({ metadata: { namespace, name } }));
    });
    const sync = (key: string) => {
      const { namespace, name } = splitKey(key);
      const service = services.get(namespace, name);
      const before = findObject(client, 'endpoints', namespace, name);
      if (!service) {
        if (before) client.delete('endpoints', namespace, name);
        return undefined;
      }
      if (!service.spec?.selector) return undefined;
      const own = slices
        .list(namespace)
        .filter(({ metadata }) => metadata.labels?.[serviceName] === name);
      const { labels } = service.metadata;
      const subsets = own.flatMap(listAddresses);
      const endpoints = { metadata: { ...before?.metadata, namespace, name, labels }, subsets };
      if (!before) client.create('endpoints', endpoints);
      else if (!deepEqual([before.subsets, before.metadata.labels], [subsets, labels]))
        client.update('endpoints', endpoints);
      return undefined;
    };
    return { controller: { sync } };
  },
});

/** The addresses of a slice that are ready, and those that are not. */
function listAddresses({
  endpoints,
  ports = [],
  metadata,
}: Stored<EndpointSlice>): EndpointSubset[] {
  const find = (isReady: boolean) =>
    endpoints
      .filter(({ conditions }) => (conditions?.ready ?? true) === isReady)
      .flatMap(({ addresses, nodeName, targetRef }) =>
        addresses.map((ip) => ({ ip, nodeName, targetRef })),
      );
  const [addresses, notReadyAddresses] = [find(true), find(false)];
  if (endpoints.length === 0 || metadata.deletionTimestamp) return [];
  return [
    {
      ...(addresses.length > 0 && { addresses }),
      ...(notReadyAddresses.length > 0 && { notReadyAddresses }),
      ports: ports.map(({ name, port = 0, protocol }) => ({
        ...(name && { name }),
        port,
        protocol,
      })),
    },
  ];
}
