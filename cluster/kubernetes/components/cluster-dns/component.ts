import { defineController } from '../../component.ts';
import { allow } from '../roles.ts';
import type { ClusterDnsQuery, ClusterDnsResponse } from './query.ts';
import { resolveQuery } from './resolve-query.ts';

/** The cluster's DNS server. It only responds to queries and never writes to the API. */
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
  start({ parts, informer }) {
    const listers = {
      services: informer('services'),
      endpointSlices: informer('endpointslices'),
      pods: informer('pods'),
      namespaces: informer('namespaces'),
    };
    const server = new parts['addons/cluster-dns'].ClusterDns(listers);
    const handleQuery = (query: unknown): ClusterDnsResponse => {
      // An unsynced cache would look like an empty cluster. SERVFAIL makes the client retry.
      if (Object.values(listers).some((each) => !each.hasSynced()))
        return { status: 'SERVFAIL', answers: [], additionals: [] };
      return resolveQuery(server, listers, query as ClusterDnsQuery);
    };
    return { handleQuery };
  },
});
