import type { ComponentDefinition } from '../../component.ts';
import { allow, groupSubject, readVerbs } from '../roles.ts';

/**
 * Each node runs one kube-proxy, which shares the kubelet's identity and caches. It never writes to
 * the API.
 */
export const component: ComponentDefinition = {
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
};
