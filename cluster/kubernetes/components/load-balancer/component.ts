import { keyOf, type Service, type Stored, splitKey } from 'course/kit';
import { findObject, onAnyChange } from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';

/**
 * Gives Services of the type LoadBalancer an address outside. In a real cluster, the cloud does it. Here people can call the
 * Service's own address, so that is the one.
 */
export const component = defineController({
  name: 'load balancer controller',
  parts: [],
  rank: 81,
  role: controllerRole(
    'service-controller',
    allow(readVerbs, '', 'services'),
    allow(['update'], '', 'services/status'),
  ),
  tells: {},
  start({ client, queue, informer }) {
    onAnyChange(informer('services'), (service) => {
      if (wantedAddress(service) !== shownAddress(service)) queue.add(keyOf(service));
    });
    return {
      controller: {
        sync(key) {
          const { namespace, name } = splitKey(key);
          const service = findObject(client, 'services', namespace, name);
          if (!service || wantedAddress(service) === shownAddress(service)) return undefined;
          const ip = wantedAddress(service);
          const loadBalancer = ip ? { ingress: [{ ip, ipMode: 'VIP' }] } : {};
          client.updateStatus('services', { ...service, status: { loadBalancer } });
          return undefined;
        },
      },
    };
  },
});

function wantedAddress({ spec }: Stored<Service>): string | undefined {
  // Whoever names a class wants another program to do it.
  return spec?.type === 'LoadBalancer' && !spec.loadBalancerClass ? spec.clusterIP : undefined;
}

function shownAddress({ status }: Stored<Service>): string | undefined {
  return status?.loadBalancer?.ingress?.[0]?.ip;
}
