import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { PolicyJudge } from './policy-judge.ts';
import type { PolicyAnswer, PolicyQuestion } from './question.ts';

/** The half of a network plugin that decides. It writes nothing. The `Firewall` of the runtime asks it, and drops the packets. */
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
  tells: {},
  start({ parts, informer, catchUp }) {
    const listers = {
      policies: informer('networkpolicies'),
      namespaces: informer('namespaces'),
      pods: informer('pods'),
      services: informer('services'),
      endpointSlices: informer('endpointslices'),
    };
    const judge = new PolicyJudge(parts['proxy/network-policy'], listers);
    const answer = (question: unknown): PolicyAnswer => {
      catchUp();
      return Object.values(listers).every((each) => each.hasSynced())
        ? judge.listDenied(question as PolicyQuestion)
        : null;
    };
    return { answer };
  },
});
