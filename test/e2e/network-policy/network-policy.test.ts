import { readFileSync, rmSync } from 'node:fs';
import type { Pod } from 'course/kit';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { ClusterFolder } from '../../../cluster/daemon/cluster-folder.ts';
import { isReady } from '../../../cluster/diagnosis/objects.ts';
import { enforcesNetworkPolicies } from '../../../cluster/runtime/network/firewall.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { nightly } from '../../support/nightly.ts';
import { PolicyCluster, type PolicyScenario } from './policy-cluster.ts';

const kubectl = (await findClients(newest))?.kubectl;
const recipes: Record<string, PolicyScenario> = parse(
  readFileSync(new URL('recipes.yaml', import.meta.url), 'utf8'),
);
/** These select by Pod, namespace and port, and limit egress. The others run nightly. */
const sampleRecipes = /^(07|09|11) /;
const denyAll = { podSelector: {}, policyTypes: ['Ingress', 'Egress'] };
const denyIngress = { podSelector: {} };
const allowFrom = (peer: object, ports: object[] = []) => ({
  podSelector: {},
  ingress: [{ from: [peer], ports }],
});
const monitors = { podSelector: { matchLabels: { role: 'monitoring' } } };
const allWithOutcome = (outcome: string, ...calls: string[]) =>
  Object.fromEntries(calls.map((call) => [call, outcome]));
const fromOutside = ['computer get $balancer', 'computer get $nodePort', 'computer wait $ingress'];
const fromPod = [
  'plain get $pod',
  'plain get $nodePort',
  'plain connect $pod 80',
  'plain send echo 7',
];

describe.skipIf(!kubectl || !enforcesNetworkPolicies())(
  'NetworkPolicy on a live cluster',
  { timeout: 90_000 },
  () => {
    let cluster: PolicyCluster;
    beforeAll(() => {
      cluster = new PolicyCluster();
      return cluster.start(kubectl!);
    });
    afterAll(() => cluster.remove());

    for (const [name, recipe] of Object.entries(recipes)) {
      const tier = sampleRecipes.test(name) ? {} : nightly;
      it(`enforces the recipe ${name}`, tier, () => cluster.runScenario(recipe));
    }

    it('drops traffic on every path to a Pod, and allows it again once the policy is deleted', async () => {
      await cluster.runScenario({
        policies: [denyIngress],
        calls: allWithOutcome('hangs', ...fromOutside, ...fromPod),
      });
      await cluster.runScenario({
        policies: [],
        calls: allWithOutcome('works', ...fromOutside, ...fromPod),
      });
    });

    it('treats traffic from the host as coming from 127.0.0.1', () =>
      cluster.runScenario({
        policies: [allowFrom({ ipBlock: { cidr: '127.0.0.1/32' } })],
        calls: { ...allWithOutcome('works', ...fromOutside), 'plain get web': 'hangs' },
      }));

    it("matches a datagram by its protocol and the Pod's port", () =>
      cluster.runScenario({
        policies: [
          allowFrom(monitors, [
            { port: 8081, protocol: 'UDP' },
            { port: 80, protocol: 'UDP' },
          ]),
        ],
        calls: {
          'monitor send echo 7': 'works',
          ...allWithOutcome('hangs', 'plain send echo 7', 'monitor get web'),
        },
      }));

    it('reacts to label changes', async () => {
      await cluster.runScenario({
        policies: [allowFrom(monitors)],
        calls: { 'catalog connect web 80': 'hangs' },
      });
      const patch = { metadata: { labels: { role: 'monitoring' } } };
      await cluster.workspace.api.request(
        'PATCH',
        '/api/v1/namespaces/default/pods/catalog',
        patch,
      );
      await cluster.expectOutcomes({ 'catalog get web': 'works' });
    });

    it('blocks traffic to the apiserver unless a rule allows it', async () => {
      const call = 'plain connect $apiserver 443';
      await cluster.runScenario({ policies: [denyAll], calls: { [call]: 'hangs' } });
      const egress = [{ to: [{ ipBlock: { cidr: '127.96.0.0/11' } }], ports: [{ port: 443 }] }];
      await cluster.runScenario({ policies: [{ ...denyAll, egress }], calls: { [call]: 'works' } });
    });

    it('never blocks localhost, probes or traffic from the apiserver', async () => {
      await cluster.runScenario({
        policies: [denyAll],
        calls: { 'web get localhost': 'works', 'plain get $pod': 'hangs' },
      });
      const { api } = cluster.workspace;
      const url = '/api/v1/namespaces/default/pods';
      const { spec } = await api.get<Pod>(`${url}/web`);
      await api.request('POST', url, { metadata: { name: 'late' }, spec });
      await api.eventually(async () => isReady(await api.get<Pod>(`${url}/late`)), true);
      expect((await api.send('GET', `${url}/late:80/proxy/`)).status).toBe(200);
    });

    it('warns once at startup that existing policies now block traffic', async () => {
      const { workspace } = cluster;
      await cluster.runScenario({ policies: [denyIngress], calls: {} });
      await workspace.down();
      rmSync(new ClusterFolder(workspace.root).policyMarker);
      expect(await workspace.up()).toContainEqual(
        expect.stringMatching(/may block traffic: default\/policy-0\./),
      );
      await cluster.expectOutcomes({
        'plain resolve web': 'works',
        'plain connect web 80': 'hangs',
      });
      await workspace.down();
      expect((await workspace.up()).join()).not.toContain('NetworkPolicies');
    });
  },
);
