import { keyOf, type Service, type Stored, splitKey } from 'course/kit';
import { findObject, onAnyChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';

/**
 * Assigns an external address to LoadBalancer Services, as a cloud provider would. Here users can
 * reach a Service's cluster IP directly, so that is the address.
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
  start({ client, queue, informer }) {
    onAnyChange(informer('services'), (service) => {
      if (getDesiredAddress(service) !== getCurrentAddress(service)) queue.add(keyOf(service));
    });
    return {
      controller: {
        sync(key) {
          const { namespace, name } = splitKey(key);
          const service = findObject(client, 'services', namespace, name);
          if (!service || getDesiredAddress(service) === getCurrentAddress(service))
            return undefined;
          const ip = getDesiredAddress(service);
          const loadBalancer = ip ? { ingress: [{ ip, ipMode: 'VIP' }] } : {};
          client.updateStatus('services', { ...service, status: { loadBalancer } });
          return undefined;
        },
      },
    };
  },
});

function getDesiredAddress({ spec }: Stored<Service>): string | undefined {
  // A Service with a `loadBalancerClass` is handled by another controller.
  return spec?.type === 'LoadBalancer' && !spec.loadBalancerClass ? spec.clusterIP : undefined;
}

function getCurrentAddress({ status }: Stored<Service>): string | undefined {
  return status?.loadBalancer?.ingress?.[0]?.ip;
}
