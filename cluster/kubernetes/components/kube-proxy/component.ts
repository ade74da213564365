import type { ComponentFacts } from '../../component.ts';
import { allow, groupSubject, readVerbs } from '../roles.ts';

/** There is one for each node, which shares the identity and the caches of the kubelet there. It writes nothing. */
export const component: ComponentFacts = {
  name: 'kube-proxy',
  parts: ['proxy/service-proxy'],
  role: {
    name: 'system:node-proxier',
    to: groupSubject('system:nodes'),
    rules: [
      allow(readVerbs, '', 'services', 'nodes'),
      allow(readVerbs, 'discovery.k8s.io', 'endpointslices'),
    ],
  },
  tells: {},
};
