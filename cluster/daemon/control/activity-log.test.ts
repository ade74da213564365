import { expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { madeUpBeginning } from '../../client/simulate-cluster.ts';
import { LiveCluster } from '../../kubernetes/live/live-cluster.ts';
import { createCertificates } from '../../servers/certificates/certificates.ts';
import { ActivityLog } from './activity-log.ts';

it('a new cluster has done nothing in the name of its owner', async () => {
  const access = { tokens: {}, authorities: [createCertificates(0).authority] };
  const cluster = new LiveCluster(await loadReferences(), {
    ...madeUpBeginning,
    now: 0,
    nodes: 1,
    access,
  });
  const happenings = new ActivityLog(() => false);
  for (let now = 0; now < 3000; now += 500) {
    const { writes } = cluster.exchange({ now, requests: [], machineEvents: {}, turns: 'all' });
    happenings.recordWrites(writes);
  }
  const askers = happenings.latest.map((each) => 'who' in each && each.who);
  expect(askers).toContain('node-1');
  expect(askers).not.toContain('you');
});

it('the work of a component’s files within some seconds is one line', () => {
  const happenings = new ActivityLog(() => true);
  happenings.recordCallCounts([{ at: 0, exercise: 'etcd/watch', calls: 2 }]);
  happenings.recordCallCounts([
    { at: 100, exercise: 'etcd/watch', calls: 3 },
    { at: 100, exercise: 'etcd/mvcc-store', calls: 1 },
  ]);
  happenings.recordCallCounts([{ at: 9000, exercise: 'etcd/watch', calls: 4 }]);
  expect(happenings.latest).toEqual([
    { at: 0, kind: 'work', component: 'etcd', calls: { 'etcd/watch': 5, 'etcd/mvcc-store': 1 } },
    { at: 9000, kind: 'work', component: 'etcd', calls: { 'etcd/watch': 4 } },
  ]);
});

it('what a scene asks for is not told as the learner’s', () => {
  const happenings = new ActivityLog(() => false);
  const write = { at: 0, by: 'admin', byUser: true, verb: 'create', revision: 1 } as const;
  const keys = ['scene-0a1f/web', 'default/web'];
  happenings.recordWrites(keys.map((key) => ({ ...write, resource: 'pods', key })));
  expect(happenings.latest).toMatchObject([{ who: 'a scene' }, { who: 'you' }]);
});
