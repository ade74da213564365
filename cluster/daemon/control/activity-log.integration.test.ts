import { expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { simulatedClusterOptions } from '../../client/simulate-cluster.ts';
import { LiveCluster } from '../../kubernetes/live/live-cluster.ts';
import { createCertificates } from '../../servers/certificates/certificates.ts';
import { ActivityLog } from './activity-log.ts';

it("attributes none of a new cluster's startup requests to the user", async () => {
  const access = { tokens: {}, authorities: [createCertificates(0).authority] };
  const cluster = new LiveCluster(await loadReferences(), {
    ...simulatedClusterOptions,
    now: 0,
    nodes: 1,
    access,
  });
  const activity = new ActivityLog(() => false);
  for (let now = 0; now < 3000; now += 500) {
    const { writes } = cluster.exchange({ now, requests: [], machineEvents: {}, turns: 'all' });
    activity.recordWrites(writes);
  }
  const requesters = activity.latest.map((each) => 'who' in each && each.who);
  expect(requesters).toContain('node-1');
  expect(requesters).not.toContain('you');
});

it("merges a component's calls within a few seconds into one entry", () => {
  const activity = new ActivityLog(() => true);
  activity.recordCallCounts([{ at: 0, exercise: 'etcd/watch', calls: 2 }]);
  activity.recordCallCounts([
    { at: 100, exercise: 'etcd/watch', calls: 3 },
    { at: 100, exercise: 'etcd/mvcc-store', calls: 1 },
  ]);
  activity.recordCallCounts([{ at: 9000, exercise: 'etcd/watch', calls: 4 }]);
  expect(activity.latest).toEqual([
    { at: 0, kind: 'work', component: 'etcd', calls: { 'etcd/watch': 5, 'etcd/mvcc-store': 1 } },
    { at: 9000, kind: 'work', component: 'etcd', calls: { 'etcd/watch': 4 } },
  ]);
});

it("attributes a scene's requests to the scene, not to the learner", () => {
  const activity = new ActivityLog(() => false);
  const write = { at: 0, by: 'admin', byUser: true, verb: 'create', revision: 1 } as const;
  const keys = ['scene-0a1f/web', 'default/web'];
  activity.recordWrites(keys.map((key) => ({ ...write, resource: 'pods', key })));
  expect(activity.latest).toMatchObject([{ who: 'a scene' }, { who: 'you' }]);
});

it("attributes a program's requests to its ServiceAccount, not to the learner", () => {
  const activity = new ActivityLog(() => false);
  const write = {
    at: 0,
    byUser: true,
    verb: 'create',
    revision: 1,
    resource: 'configmaps',
  } as const;
  activity.recordWrites([{ ...write, by: 'system:serviceaccount:shop:importer', key: 'shop/a' }]);
  expect(activity.latest).toMatchObject([{ who: 'serviceaccount/importer' }]);
});
