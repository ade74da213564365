import { describe, expect, it } from 'vitest';
import { clusterIPRules, externalRules } from '#exercise/proxy/service-proxy';
import { citeRules, expectOutcome, expectOutcomes } from '../expect-outcomes.ts';
import { forAllSenders, node, port, send } from '../packets.ts';
import {
  localAndRemote,
  noEndpoints,
  remoteOnly,
  rulesWithStubChains,
  terminatingLocally,
} from '../stub-chains.ts';

/**
 * Tests kube-proxy's iptables rules for cluster IPs, node ports and external IPs under each traffic
 * policy. `to SVC` means that a packet reached the chain that balances over all endpoints, and
 * `to SVL` the chain for this node's endpoints only. `masqueraded` means that its source was
 * rewritten. Outcomes are listed by sender: a Pod, the node or an outside host.
 */
export function testDestinations(): void {
  describe('The cluster IP', () => {
    const toAny = {
      pod: ['to SVC'],
      node: ['to SVC, masqueraded'],
      outside: ['to SVC, masqueraded'],
    };
    const toLocal = {
      pod: ['to SVL'],
      node: ['to SVL, masqueraded'],
      outside: ['to SVL, masqueraded'],
    };

    it('sends packets to any endpoint, and masquerades all but those from Pods', () => {
      expectOutcomes(
        rulesWithStubChains(clusterIPRules, localAndRemote),
        toAny,
        citeRules(
          'Rule 6',
          'Rule 7',
          `The internalPolicy is Cluster, and node.clusterCIDR is ${node.clusterCIDR}`,
        ),
      );
    });

    it('sends packets to an endpoint on this node when the policy is Local', () => {
      const local = { internalPolicy: 'Local' } as const;
      const rules = rulesWithStubChains(clusterIPRules, localAndRemote, local);
      expectOutcomes(
        rules,
        toLocal,
        citeRules('Rule 6', 'Rule 7', 'The internalPolicy is Local, and this node has an endpoint'),
      );
      const message = citeRules(
        'Rule 6',
        'Rule 7',
        'The internalPolicy is Local, and the endpoint in usable.local is terminating but still usable',
      );
      expectOutcomes(
        rulesWithStubChains(clusterIPRules, terminatingLocally, local),
        toLocal,
        message,
      );
    });

    it('ignores the external traffic policy', () => {
      const rules = rulesWithStubChains(clusterIPRules, remoteOnly, { externalPolicy: 'Local' });
      expectOutcome(
        send(rules),
        'Rule 6: The externalPolicy is Local, but the internalPolicy is Cluster',
        ['to SVC'],
      );
    });

    it('handles a five-digit port', () => {
      const rules = rulesWithStubChains(clusterIPRules, localAndRemote, { port: 50_051 });
      const to = '172.30.0.41:50051';
      expectOutcome(send(rules, { to }), 'Rule 6: The port number is 50051', ['to SVC']);
    });

    it('rejects packets when there are no endpoints', () => {
      for (const internalPolicy of ['Cluster', 'Local'] as const) {
        const rules = rulesWithStubChains(clusterIPRules, noEndpoints, { internalPolicy });
        expectOutcomes(
          rules,
          forAllSenders('REJECT'),
          `Rule 8: The internalPolicy is ${internalPolicy}, and usable.cluster is empty`,
        );
      }
    });

    it('drops packets when the policy is Local and all endpoints are on other nodes', () => {
      const rules = rulesWithStubChains(clusterIPRules, remoteOnly, { internalPolicy: 'Local' });
      expectOutcomes(
        rules,
        forAllSenders('DROP'),
        'Rule 8: The internalPolicy is Local, and only other nodes have endpoints',
      );
    });

    it("matches only the Service's own address, port and protocol", () => {
      for (const [usable, rule] of [
        [localAndRemote, 'Rule 6'],
        [noEndpoints, 'Rule 8'],
      ] as const) {
        const rules = rulesWithStubChains(clusterIPRules, usable);
        for (const [options, outcome, difference] of [
          [{ to: '172.30.0.42:80' }, 'to 172.30.0.42:80', 'address'],
          [{ to: '172.30.0.41:81' }, 'to 172.30.0.41:81', 'port'],
          [{ protocol: 'udp' }, 'to 172.30.0.41:80', 'protocol'],
        ] as const)
          expectOutcome(
            send(rules, options),
            `${rule}: A packet for a different ${difference} than the Service's must pass unchanged`,
            [outcome],
          );
      }
    });

    it('works for UDP, which DNS needs', () => {
      const udp = { protocol: 'udp' } as const;
      expectOutcomes(
        rulesWithStubChains(clusterIPRules, localAndRemote, udp),
        toAny,
        citeRules('Rule 6', 'Rule 7', 'The port uses UDP'),
        udp,
      );
      expectOutcomes(
        rulesWithStubChains(clusterIPRules, noEndpoints, udp),
        forAllSenders('REJECT'),
        'Rule 8: The port uses UDP, and usable.cluster is empty',
        udp,
      );
    });
  });

  const nodePort = { nodePort: 30_080 };
  const toNodePort = { to: '192.168.0.2:30080' };
  const externalIPs = { externalIPs: ['1.2.3.4', '5.6.7.8'] };

  describe('External traffic', () => {
    it('sends node port traffic to any endpoint, always masqueraded', () => {
      const rules = rulesWithStubChains(externalRules, localAndRemote, nodePort);
      expectOutcomes(
        rules,
        forAllSenders('to SVC, masqueraded'),
        citeRules(
          'Rules 9 and 10',
          'Rule 10',
          'The node port is 30080, and the externalPolicy is Cluster',
        ),
        toNodePort,
      );
    });

    it('handles each external address like the node port', () => {
      for (const [overrides, message] of [
        [{ ...nodePort, ...externalIPs }, 'there is a node port too'],
        [externalIPs, 'there is no node port'],
      ] as const) {
        const rules = rulesWithStubChains(externalRules, localAndRemote, overrides);
        for (const ip of externalIPs.externalIPs)
          expectOutcome(
            send(rules, { to: `${ip}:80` }),
            citeRules(
              'Rules 9 and 10',
              'Rule 10',
              `${ip} is an external address (chain KUBE-SERVICES), and ${message}`,
            ),
            ['to SVC, masqueraded'],
          );
      }
    });

    it('ignores the internal traffic policy', () => {
      const overrides = { ...nodePort, internalPolicy: 'Local' } as const;
      const rules = rulesWithStubChains(externalRules, remoteOnly, overrides);
      const message = 'Rule 10: The internalPolicy is Local, but the externalPolicy is Cluster';
      expectOutcomes(rules, forAllSenders('to SVC, masqueraded'), message, toNodePort);
    });

    it('rejects all packets when there are no endpoints', () => {
      const rules = rulesWithStubChains(externalRules, noEndpoints, {
        ...nodePort,
        ...externalIPs,
      });
      expectOutcomes(
        rules,
        forAllSenders('REJECT'),
        'Rule 11: The node port is 30080, and usable.cluster is empty',
        toNodePort,
      );
      expectOutcomes(
        rules,
        { outside: ['REJECT'] },
        'Rule 11: 5.6.7.8 is an external address, and usable.cluster is empty',
        {
          to: '5.6.7.8:80',
        },
      );
    });

    it('returns no iptables rules for a port with only a cluster IP', () => {
      const message = 'Rule 9: The port has no node port and no external address';
      for (const usable of [localAndRemote, noEndpoints])
        expect(externalRules(port, usable, node), message).toEqual({ nat: [], filter: [] });
    });
  });

  describe('Preserving the client IP', () => {
    const local = { ...nodePort, ...externalIPs, externalPolicy: 'Local' } as const;
    const internalOutcomes = { pod: ['to SVC'], node: ['to SVC, masqueraded'] };
    const explainInternal = (situation: string) => (onlyMasquerading: boolean) =>
      onlyMasquerading
        ? "Rule 12: The mistake is in masquerading internal packets. With the externalPolicy Local, the node's own packets are masqueraded, and those from Pods aren't"
        : `Rule 12: The externalPolicy is Local, and ${situation}. Packets from Pods and the node aren't external, so they must still go to SVC`;

    it('sends an external packet to an endpoint on this node and keeps its source', () => {
      const rules = rulesWithStubChains(externalRules, localAndRemote, local);
      expectOutcomes(
        rules,
        { outside: ['to SVL'] },
        `Rule 12: The externalPolicy is Local, and node.clusterCIDR is ${node.clusterCIDR}`,
        toNodePort,
      );
      expectOutcomes(
        rules,
        internalOutcomes,
        explainInternal('this node has an endpoint'),
        toNodePort,
      );
    });

    it('drops only external packets when all endpoints are on other nodes', () => {
      const rules = rulesWithStubChains(externalRules, remoteOnly, local);
      expectOutcomes(
        rules,
        { outside: ['DROP'] },
        'Rule 13: The externalPolicy is Local, and only other nodes have endpoints',
        toNodePort,
      );
      expectOutcomes(rules, internalOutcomes, explainInternal('usable.local is empty'), toNodePort);
    });

    it('applies the Local policy to external addresses too', () => {
      for (const [usable, outcome, message] of [
        [localAndRemote, 'to SVL', 'Rule 12: This node has an endpoint'],
        [
          terminatingLocally,
          'to SVL',
          'Rule 12: The endpoint in usable.local is terminating but still usable',
        ],
        [remoteOnly, 'DROP', 'Rule 13: Only other nodes have endpoints'],
        [
          noEndpoints,
          'REJECT',
          'Rule 11: This is the ordinary rejection, which is the same under either policy. There are no endpoints at all',
        ],
      ] as const) {
        const rules = rulesWithStubChains(externalRules, usable, local);
        expectOutcomes(
          rules,
          { outside: [outcome] },
          `${message}, and the externalPolicy is Local`,
          {
            to: '1.2.3.4:80',
          },
        );
      }
    });
  });
}
