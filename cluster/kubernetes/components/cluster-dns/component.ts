import { defineController } from '../../component.ts';
import { allow } from '../roles.ts';
import { answerName } from './answer-name.ts';
import type { NameQuestion, NameReply } from './question.ts';

/** The name server. It writes nothing, and works only when somebody asks for a name. */
export const component = defineController({
  name: 'cluster DNS',
  parts: ['addons/cluster-dns'],
  rank: 80,
  role: {
    name: 'system:coredns',
    to: { kind: 'ServiceAccount', namespace: 'kube-system', name: 'coredns' },
    rules: [
      allow(['list', 'watch'], '', 'endpoints', 'services', 'pods', 'namespaces'),
      allow(['list', 'watch'], 'discovery.k8s.io', 'endpointslices'),
    ],
  },
  tells: {},
  start({ parts, informer }) {
    const listers = {
      services: informer('services'),
      endpointSlices: informer('endpointslices'),
      pods: informer('pods'),
      namespaces: informer('namespaces'),
    };
    const server = new parts['addons/cluster-dns'].ClusterDns(listers);
    const answer = (question: unknown): NameReply => {
      // An empty cache is not an empty cluster: the client asks again.
      if (Object.values(listers).some((each) => !each.hasSynced()))
        return { status: 'SERVFAIL', answers: [], additionals: [] };
      return answerName(server, listers, question as NameQuestion);
    };
    return { answer };
  },
});
