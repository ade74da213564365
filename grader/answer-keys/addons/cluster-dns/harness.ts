import { ClusterDns } from '#exercise/addons/cluster-dns';
import { shown } from '#suite';
import { formatAnswer } from './format-answer.ts';
import { type ClusterState, FakeListers } from './objects.ts';

/** The DNS server under test, and the listers it reads from. */
export interface DnsHarness {
  readonly listers: FakeListers;
  /** Returns the status followed by the sorted records, such as `NOERROR, A 10.96.0.7`. */
  query(name: string, type?: string): string;
}

/**
 * Creates the learner's DNS server for a cluster. The listers' names appear in failure messages.
 */
export function createDnsServer(cluster: ClusterState): DnsHarness {
  const listers = new FakeListers(cluster);
  const { services, endpointSlices, pods, namespaces } = listers;
  const dependencies = { services, endpointSlices, pods, namespaces };
  const server = new ClusterDns(dependencies);
  for (const [name, lister] of Object.entries(dependencies)) shown(lister, name, server);
  return { listers, query: (name, type = 'A') => formatAnswer(server.answer(name, type)) };
}
