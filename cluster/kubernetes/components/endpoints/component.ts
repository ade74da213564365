import {
  deepEqual,
  type EndpointSlice,
  type EndpointSubset,
  keyOf,
  type Stored,
  splitKey,
} from 'course/kit';
import { findObject, onAnyChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';

const serviceNameLabel = 'kubernetes.io/service-name';
const managedByLabel = 'endpoints.kubernetes.io/managed-by';

/**
 * Maintains each Service's legacy Endpoints object, which `kubectl get endpoints` shows, from the
 * Service's EndpointSlices. The real endpoints controller selects the Pods itself.
 * Upstream: kubernetes pkg/controller/endpoint/endpoints_controller.go.
 */
export const component = defineController({
  name: 'endpoints controller',
  parts: [],
  rank: 45,
  queueName: 'endpoint',
  role: controllerRole(
    'endpoint-controller',
    allow(readVerbs, '', 'services'),
    allow(readVerbs, 'discovery.k8s.io', 'endpointslices'),
    allow([...readVerbs, 'create', 'delete', 'update'], '', 'endpoints'),
  ),
  start({ client, queue, informer }) {
    const services = informer('services');
    const slices = informer('endpointslices');
    onAnyChange(services, (service) => queue.add(keyOf(service)));
    onAnyChange(slices, ({ metadata: { namespace, labels } }) => {
      const name = labels?.[serviceNameLabel];
      if (name) queue.add(keyOf({ metadata: { namespace, name } }));
    });
    const sync = (key: string) => {
      const { namespace, name } = splitKey(key);
      const service = services.get(namespace, name);
      const existing = findObject(client, 'endpoints', namespace, name);
      if (!service) {
        if (existing) client.delete('endpoints', namespace, name);
        return undefined;
      }
      if (!service.spec?.selector) return undefined;
      const serviceSlices = slices
        .list(namespace)
        .filter(({ metadata }) => metadata.labels?.[serviceNameLabel] === name);
      const labels = { ...service.metadata.labels, [managedByLabel]: 'endpoint-controller' };
      const subsets = serviceSlices.flatMap(toSubsets);
      const endpoints = { metadata: { ...existing?.metadata, namespace, name, labels }, subsets };
      if (!existing) client.create('endpoints', endpoints);
      else if (!deepEqual([existing.subsets, existing.metadata.labels], [subsets, labels]))
        client.update('endpoints', endpoints);
      return undefined;
    };
    return { controller: { sync } };
  },
});

/** Converts a slice to an Endpoints subset, separating ready from not-ready addresses. */
function toSubsets({ endpoints, ports = [], metadata }: Stored<EndpointSlice>): EndpointSubset[] {
  const listAddresses = (isReady: boolean) =>
    endpoints
      .filter(({ conditions }) => (conditions?.ready ?? true) === isReady)
      .flatMap(({ addresses, nodeName, targetRef }) =>
        addresses.map((ip) => ({ ip, nodeName, targetRef })),
      );
  const addresses = listAddresses(true);
  const notReadyAddresses = listAddresses(false);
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
