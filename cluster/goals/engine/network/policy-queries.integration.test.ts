import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { GoalCluster } from '../goal-cluster.ts';
import { GoalHarness } from '../testing/goal-harness.ts';
import { findAllowedConnection } from './policy-queries.ts';
import {
  describeConnection,
  describeEndpoint,
  listSamplePods,
  listSamplePorts,
} from './policy-samples.ts';

const vault = { namespace: 'default', labels: { app: 'vault' } };

it('finds the client and port that a policy allows', async () => {
  const harness = new GoalHarness(await loadReferences());
  const cluster = new GoalCluster('default', harness);
  await harness.advanceSeconds(2);
  const from = [
    {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'elsewhere' } },
      podSelector: {
        matchExpressions: [{ key: 'job', operator: 'In' as const, values: ['clerk', 'thief'] }],
      },
    },
  ];
  const ingress = [{ from, ports: [{ port: 9000, endPort: 9005 }] }];
  await cluster.create('networkpolicies', {
    metadata: { name: 'vault' },
    spec: { podSelector: { matchLabels: vault.labels }, ingress },
  });
  await harness.advanceSeconds(1);
  const clients = (await listSamplePods(cluster)).filter(({ labels }) => labels.job !== 'clerk');
  const ports = (await listSamplePorts(cluster)).filter((port) => port !== 9000);
  const { caller, port } = (await findAllowedConnection(cluster, clients, [vault], ports))!;
  expect(describeEndpoint(caller)).toBe('a new Pod with `job=thief` in the namespace `elsewhere`');
  expect(port).toBe(9001);
  expect(await findAllowedConnection(cluster, clients, [vault], 80)).toBeUndefined();
});

it('describes both ends of a connection, without repeating itself', () => {
  const unlabeled = { namespace: 'bank', labels: {} };
  expect(describeConnection(unlabeled, unlabeled)).toBe(
    'from a new Pod without labels in the namespace `bank` to another such Pod',
  );
  expect(describeConnection('203.0.113.1', vault)).toBe(
    'from the external address `203.0.113.1` to a new Pod with `app=vault` in the namespace `default`',
  );
});
