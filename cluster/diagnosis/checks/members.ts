import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';

/** Checks that etcd survives member crashes. */
export const memberChecks: readonly DiagnosisCheck[] = [
  {
    name: 'If the etcd leader crashes, another member takes over.',
    suspect: 'etcd/raft-leader-election',
    async run(cluster) {
      for (const round of [1, 2, 3]) {
        const { leader } = await waitForLeader(cluster);
        await cluster.interfere({ do: 'stop-member', member: leader });
        await cluster.advanceSeconds(5);
        const next = await waitForLeader(cluster);
        cluster.expect(
          next.leader === leader ? 'the crashed member' : 'another member',
          'another member',
        );
        await cluster.etcd({ call: 'put', key: '/members/round', value: String(round) });
        await cluster.interfere({ do: 'start-member', member: leader });
        await cluster.advanceSeconds(2);
      }
    },
  },
  {
    name: 'All etcd members have the same keys, even after they all crash.',
    suspect: 'etcd/raft-log-replication',
    async run(cluster) {
      const { leader } = await waitForLeader(cluster);
      const follower = (leader % 3) + 1;
      await cluster.interfere({ do: 'stop-member', member: follower });
      for (const value of ['a', 'b', 'c'])
        await cluster.etcd({ call: 'put', key: '/members/letter', value });
      await cluster.interfere({ do: 'start-member', member: follower });
      await cluster.eventually(() => describeRevisions(cluster), 'the same revision on all three');
      for (const member of [1, 2, 3]) await cluster.interfere({ do: 'stop-member', member });
      for (const member of [1, 2, 3]) await cluster.interfere({ do: 'start-member', member });
      await cluster.advanceSeconds(5);
      const { kvs } = await cluster.etcd({ call: 'range', key: '/members/letter' });
      cluster.expect(
        kvs.map(({ value }) => value),
        ['c'],
      );
      await cluster.eventually(() => describeRevisions(cluster), 'the same revision on all three');
    },
  },
];

/** Waits until all running members agree on a leader, then returns one member's status. */
async function waitForLeader(cluster: DiagnosisCluster): Promise<{ readonly leader: number }> {
  const describeAgreement = async () => {
    const status = await cluster.etcd({ call: 'status' });
    const views = new Set(status.map(({ leader, term }) => `${leader} in term ${term}`));
    return views.size === 1 && status[0]!.leader !== 0
      ? 'all members agree on the leader'
      : [...views].join('; ');
  };
  await cluster.eventually(describeAgreement, 'all members agree on the leader');
  return (await cluster.etcd({ call: 'status' }))[0]!;
}

async function describeRevisions(cluster: DiagnosisCluster): Promise<string> {
  const status = await cluster.etcd({ call: 'status' });
  const revisions = status.map(({ revision }) => revision);
  const areSame = revisions.length === 3 && new Set(revisions).size === 1;
  return areSame ? 'the same revision on all three' : revisions.join(', ');
}
