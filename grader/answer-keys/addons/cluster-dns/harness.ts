import { expect } from 'vitest';
import { ClusterDns } from '#exercise/addons/cluster-dns';
import { attachCalls, shown } from '#suite';
import { describeQuery } from './describe-query.ts';
import { formatAnswer } from './format-answer.ts';
import { type ClusterState, FakeListers } from './objects.ts';

/** The DNS server under test, and the listers it reads from. */
export interface DnsHarness {
  readonly listers: FakeListers;
  /** Returns the status followed by the sorted records, such as `NOERROR, A 10.96.0.7`. */
  query(name: string, type?: string): string;
}

/**
 * Creates the learner's DNS server for a cluster. The listers' names appear in traces.
 */
export function createDnsServer(cluster: ClusterState): DnsHarness {
  const listers = new FakeListers(cluster);
  const { services, endpointSlices, pods, namespaces } = listers;
  const dependencies = { services, endpointSlices, pods, namespaces };
  const server = new ClusterDns(dependencies);
  for (const [name, lister] of Object.entries(dependencies)) shown(lister, name, server);
  const query = (name: string, type = 'A'): string => {
    attachCalls(() => [describeQuery(name, type, listers)]);
    return formatAnswer(server.answer(name, type));
  };
  return { listers, query };
}

/**
 * Starts an assertion about a result of `query`. If the status is right, a failure lists the
 * records, which may be too long to show as one string.
 */
export function expectAnswer(answer: string, note: string): { toBe(expected: string): void } {
  return {
    toBe(expected) {
      const [status, ...records] = answer.split(', ');
      const [expectedStatus, ...expectedRecords] = expected.split(', ');
      if (status === expectedStatus)
        expect(records, `${note}. Compared: the records of the ${status} answer, sorted`).toEqual(
          expectedRecords,
        );
      expect(answer, `${note}. Compared: the answer's status, then its records (sorted)`).toBe(
        expected,
      );
    },
  };
}
