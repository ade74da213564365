import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { GoalCluster } from '../goal-cluster.ts';
import { Village } from '../testing/village.ts';
import { findOpening } from './ask-plugin.ts';
import { listPorts, listStrangers, tellParty, tellRoute } from './strangers.ts';

const vault = { namespace: 'default', labels: { app: 'vault' } };

it('finds the stranger and the port that a policy lets through', async () => {
  const village = new Village(await loadReferences());
  const cluster = new GoalCluster('default', village);
  await village.pass(2);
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
  await village.pass(1);
  const strangers = (await listStrangers(cluster)).filter(({ labels }) => labels.job !== 'clerk');
  const ports = (await listPorts(cluster)).filter((port) => port !== 9000);
  const { caller, port } = (await findOpening(cluster, strangers, [vault], ports))!;
  expect(tellParty(caller)).toBe('a new Pod with `job=thief` in the namespace `elsewhere`');
  expect(port).toBe(9001);
  expect(await findOpening(cluster, strangers, [vault], 80)).toBeUndefined();
});

it('describes both ends of a connection, without repeating itself', () => {
  const plain = { namespace: 'bank', labels: {} };
  expect(tellRoute(plain, plain)).toBe(
    'from a new Pod without labels in the namespace `bank` to another such Pod',
  );
  expect(tellRoute('203.0.113.1', vault)).toBe(
    'from the external address `203.0.113.1` to a new Pod with `app=vault` in the namespace `default`',
  );
});

it('does not guess where the plugin knows no made-up Pods', async () => {
  const older = { ask: async () => ({ id: 0, told: [] }), pause: async () => {} };
  const asked = findOpening(new GoalCluster('default', older), [vault], [vault], 80);
  await expect(asked).rejects.toThrow('this cluster was started by an older version of the course');
});
