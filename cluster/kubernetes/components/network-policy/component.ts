import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { NetworkPolicyEvaluator } from './policy-evaluator.ts';
import type { PolicyQuery, PolicyQueryResult } from './query.ts';

/**
 * The decision-making half of a network plugin. It never writes to the API. The runtime's
 * `Firewall` queries it and drops the packets.
 */
export const component = defineController({
  name: 'network plugin',
  parts: ['proxy/network-policy'],
  rank: 82,
  role: controllerRole(
    'network-plugin',
    allow(readVerbs, '', 'namespaces', 'pods', 'services'),
    allow(readVerbs, 'discovery.k8s.io', 'endpointslices'),
    allow(readVerbs, 'networking.k8s.io', 'networkpolicies'),
  ),
  start({ parts, informer, catchUp }) {
    const listers = {
      policies: informer('networkpolicies'),
      namespaces: informer('namespaces'),
      pods: informer('pods'),
      services: informer('services'),
      endpointSlices: informer('endpointslices'),
    };
    const evaluator = new NetworkPolicyEvaluator(parts['proxy/network-policy'], listers);
    const handleQuery = (query: unknown): PolicyQueryResult => {
      catchUp();
      return Object.values(listers).every((each) => each.hasSynced())
        ? evaluator.listDenied(query as PolicyQuery)
        : null;
    };
    return { handleQuery };
  },
});
