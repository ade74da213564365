import type { EndpointInfo } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { clusterIPRules, externalRules, type Usable } from '#exercise/proxy/service-proxy';
import { citeRules, expectOutcome, expectOutcomes } from '../expect-outcomes.ts';
import { formatEndpoints, formatPortInfo, generateRules, restoreRules } from '../generate-rules.ts';
import {
  chainPlaceholders,
  forAllSenders,
  node,
  port,
  type RestoreResult,
  send,
} from '../packets.ts';

const endpoint = (address: string, local: boolean): EndpointInfo => ({
  address,
  local,
  ready: true,
  serving: true,
  terminating: false,
});
const localEndpoint = endpoint('10.180.0.1:80', true);
const remoteEndpoint = endpoint('10.180.2.1:80', false);
const terminatingEndpoint = { ...localEndpoint, ready: false, terminating: true };
const localAndRemote: Usable = { cluster: [localEndpoint, remoteEndpoint], local: [localEndpoint] };
const remoteOnly: Usable = { cluster: [remoteEndpoint], local: [] };
/**
 * Cluster-wide traffic uses only the remote endpoint, while local traffic falls back to the
 * terminating one.
 */
const terminatingLocally: Usable = { cluster: [remoteEndpoint], local: [terminatingEndpoint] };
const noEndpoints: Usable = { cluster: [], local: [] };

/**
 * Generates the rules and adds a stub for every SVC or SVL chain that they jump to, whatever its
 * exact name.
 */
function rulesWithStubChains(
  generate: typeof clusterIPRules,
  usable: Usable,
  overrides: Partial<typeof port> = {},
): RestoreResult {
  const info = { ...port, ...overrides };
  const name = generate === clusterIPRules ? 'clusterIPRules' : 'externalRules';
  const inputs = [
    formatPortInfo(info),
    `usable.cluster: ${formatEndpoints(usable.cluster)}`,
    `usable.local: ${formatEndpoints(usable.local)}`,
    `node.clusterCIDR: ${node.clusterCIDR}`,
  ];
  const { nat, filter } = generateRules(`${name}(port, usable, node)`, inputs, () =>
    generate(info, usable, node),
  );
  const jumps = nat.join('\n').matchAll(/-j\s+(KUBE-(SVC|SVL)-\w+)/g);
  const kinds = new Map(
    Array.from(jumps, ([, chain, kind]) => [chain, kind as keyof typeof chainPlaceholders]),
  );
  const chains = [...kinds].map(([chain, kind]) => {
    return `-A ${chain} -p ${info.protocol} -j DNAT --to-destination ${chainPlaceholders[kind]}`;
  });
  return restoreRules({ nat: [...nat, ...chains], filter });
}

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
        citeRules('Rule 6', 'Rule 7', 'one endpoint is on this node, and one is elsewhere'),
      );
    });

    it('sends packets to an endpoint on this node when the policy is Local', () => {
      const local = { internalPolicy: 'Local' } as const;
      const rules = rulesWithStubChains(clusterIPRules, localAndRemote, local);
      expectOutcomes(rules, toLocal, citeRules('Rule 6', 'Rule 7', 'internalPolicy Local'));
      const message = 'Rule 6: internalPolicy Local, and the endpoint on this node is terminating';
      expectOutcomes(
        rulesWithStubChains(clusterIPRules, terminatingLocally, local),
        toLocal,
        message,
      );
    });

    it('ignores the external traffic policy', () => {
      const rules = rulesWithStubChains(clusterIPRules, remoteOnly, { externalPolicy: 'Local' });
      expectOutcome(send(rules), 'Rule 6: externalPolicy Local', ['to SVC']);
    });

    it("matches only the Service's own address, port and protocol", () => {
      for (const [usable, rule] of [
        [localAndRemote, 'Rule 6'],
        [noEndpoints, 'Rule 8, no endpoints'],
      ] as const) {
        const rules = rulesWithStubChains(clusterIPRules, usable);
        for (const [options, outcome, difference] of [
          [{ to: '172.30.0.42:80' }, 'to 172.30.0.42:80', 'address'],
          [{ to: '172.30.0.41:81' }, 'to 172.30.0.41:81', 'port'],
          [{ protocol: 'udp' }, 'to 172.30.0.41:80', 'protocol'],
        ] as const)
          expectOutcome(send(rules, options), `${rule}: a packet for a different ${difference}`, [
            outcome,
          ]);
      }
    });

    it('handles a five-digit port', () => {
      const rules = rulesWithStubChains(clusterIPRules, localAndRemote, { port: 50_051 });
      const to = '172.30.0.41:50051';
      expectOutcome(send(rules, { to }), 'Rule 6: port 50051', ['to SVC']);
    });

    it('works for UDP, which DNS needs', () => {
      const udp = { protocol: 'udp' } as const;
      expectOutcomes(
        rulesWithStubChains(clusterIPRules, localAndRemote, udp),
        toAny,
        citeRules('Rule 6', 'Rule 7', 'udp'),
        udp,
      );
      expectOutcomes(
        rulesWithStubChains(clusterIPRules, noEndpoints, udp),
        forAllSenders('REJECT'),
        'Rule 8: udp',
        udp,
      );
    });

    it('rejects packets when there are no endpoints', () => {
      for (const internalPolicy of ['Cluster', 'Local'] as const) {
        const rules = rulesWithStubChains(clusterIPRules, noEndpoints, { internalPolicy });
        expectOutcomes(rules, forAllSenders('REJECT'), `Rule 8: internalPolicy ${internalPolicy}`);
      }
    });

    it('drops packets when the policy is Local and all endpoints are on other nodes', () => {
      const rules = rulesWithStubChains(clusterIPRules, remoteOnly, { internalPolicy: 'Local' });
      expectOutcomes(rules, forAllSenders('DROP'), 'Rule 8: internalPolicy Local');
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
        citeRules('Rules 9 and 10', 'Rule 10', 'the node port'),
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
            citeRules('Rules 9 and 10', 'Rule 10', `${ip}, ${message}`),
            ['to SVC, masqueraded'],
          );
      }
    });

    it('ignores the internal traffic policy', () => {
      const overrides = { ...nodePort, internalPolicy: 'Local' } as const;
      const rules = rulesWithStubChains(externalRules, remoteOnly, overrides);
      const message = 'Rule 10: internalPolicy Local';
      expectOutcomes(rules, forAllSenders('to SVC, masqueraded'), message, toNodePort);
    });

    it('rejects all packets when there are no endpoints', () => {
      const rules = rulesWithStubChains(externalRules, noEndpoints, {
        ...nodePort,
        ...externalIPs,
      });
      expectOutcomes(rules, forAllSenders('REJECT'), 'Rule 11: the node port', toNodePort);
      expectOutcomes(rules, { outside: ['REJECT'] }, 'Rule 11: an external address', {
        to: '5.6.7.8:80',
      });
    });

    it('returns no iptables rules for a port with only a cluster IP', () => {
      const message = 'Rule 9: no node port and no external address';
      for (const usable of [localAndRemote, noEndpoints])
        expect(externalRules(port, usable, node), message).toEqual({ nat: [], filter: [] });
    });
  });

  describe('Preserving the client IP', () => {
    const local = { ...nodePort, ...externalIPs, externalPolicy: 'Local' } as const;
    const withExternalOutcome = (outside: string) => ({
      pod: ['to SVC'],
      node: ['to SVC, masqueraded'],
      outside: [outside],
    });

    it('sends an external packet to an endpoint on this node and keeps its source', () => {
      const rules = rulesWithStubChains(externalRules, localAndRemote, local);
      expectOutcomes(
        rules,
        withExternalOutcome('to SVL'),
        'Rule 12: one endpoint is on this node, and one is elsewhere',
        toNodePort,
      );
    });

    it('drops only external packets when all endpoints are on other nodes', () => {
      const rules = rulesWithStubChains(externalRules, remoteOnly, local);
      expectOutcomes(
        rules,
        withExternalOutcome('DROP'),
        'Rules 12 and 13: the endpoint is on another node',
        toNodePort,
      );
    });

    it('applies the Local policy to external addresses too', () => {
      for (const [usable, outcome, message] of [
        [localAndRemote, 'to SVL', 'one endpoint is on this node'],
        [terminatingLocally, 'to SVL', 'the endpoint on this node is terminating'],
        [remoteOnly, 'DROP', 'all endpoints are on other nodes'],
        [noEndpoints, 'REJECT', 'there are no endpoints (rule 11)'],
      ] as const) {
        const rules = rulesWithStubChains(externalRules, usable, local);
        expectOutcomes(rules, { outside: [outcome] }, `Rules 12 and 13: ${message}`, {
          to: '1.2.3.4:80',
        });
      }
    });
  });
}
