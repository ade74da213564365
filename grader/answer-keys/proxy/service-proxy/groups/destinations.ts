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
const here = endpoint('10.180.0.1:80', true);
const elsewhere = endpoint('10.180.2.1:80', false);
const leaving = { ...here, ready: false, terminating: true };
const everywhere: Usable = { cluster: [here, elsewhere], local: [here] };
const onlyElsewhere: Usable = { cluster: [elsewhere], local: [] };
/** Of the whole cluster only the one elsewhere is used, of this node the one that leaves. */
const leavingHere: Usable = { cluster: [elsewhere], local: [leaving] };
const nowhere: Usable = { cluster: [], local: [] };

/** What a function makes, with a simple chain in place of each that would pick an endpoint, whatever its name. */
function rulesOf(
  make: typeof clusterIPRules,
  usable: Usable,
  wishes: Partial<typeof port> = {},
): RestoreResult {
  const info = { ...port, ...wishes };
  const name = make === clusterIPRules ? 'clusterIPRules' : 'externalRules';
  const given = [
    formatPortInfo(info),
    `usable.cluster: ${formatEndpoints(usable.cluster)}`,
    `usable.local: ${formatEndpoints(usable.local)}`,
    `node.clusterCIDR: ${node.clusterCIDR}`,
  ];
  const { nat, filter } = generateRules(`${name}(port, usable, node)`, given, () =>
    make(info, usable, node),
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

/** The cluster IP, External traffic, Preserving the client IP. */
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
        rulesOf(clusterIPRules, everywhere),
        toAny,
        citeRules('Rule 6', 'Rule 7', 'one endpoint is on this node, and one is elsewhere'),
      );
    });

    it('sends packets to an endpoint on this node when the policy is Local', () => {
      const local = { internalPolicy: 'Local' } as const;
      const rules = rulesOf(clusterIPRules, everywhere, local);
      expectOutcomes(rules, toLocal, citeRules('Rule 6', 'Rule 7', 'internalPolicy Local'));
      const why = 'Rule 6: internalPolicy Local, and the endpoint on this node is terminating';
      expectOutcomes(rulesOf(clusterIPRules, leavingHere, local), toLocal, why);
    });

    it('ignores the external traffic policy', () => {
      const rules = rulesOf(clusterIPRules, onlyElsewhere, { externalPolicy: 'Local' });
      expectOutcome(send(rules), 'Rule 6: externalPolicy Local', ['to SVC']);
    });

    it("matches only the Service's own address, port and protocol", () => {
      for (const [usable, rule] of [
        [everywhere, 'Rule 6'],
        [nowhere, 'Rule 8, no endpoints'],
      ] as const) {
        const rules = rulesOf(clusterIPRules, usable);
        for (const [way, end, other] of [
          [{ to: '172.30.0.42:80' }, 'to 172.30.0.42:80', 'address'],
          [{ to: '172.30.0.41:81' }, 'to 172.30.0.41:81', 'port'],
          [{ protocol: 'udp' }, 'to 172.30.0.41:80', 'protocol'],
        ] as const)
          expectOutcome(send(rules, way), `${rule}: a packet for a different ${other}`, [end]);
      }
    });

    it('handles a five-digit port', () => {
      const rules = rulesOf(clusterIPRules, everywhere, { port: 50_051 });
      const to = '172.30.0.41:50051';
      expectOutcome(send(rules, { to }), 'Rule 6: port 50051', ['to SVC']);
    });

    it('works for UDP, which DNS needs', () => {
      const udp = { protocol: 'udp' } as const;
      expectOutcomes(
        rulesOf(clusterIPRules, everywhere, udp),
        toAny,
        citeRules('Rule 6', 'Rule 7', 'udp'),
        udp,
      );
      expectOutcomes(
        rulesOf(clusterIPRules, nowhere, udp),
        forAllSenders('REJECT'),
        'Rule 8: udp',
        udp,
      );
    });

    it('rejects packets when there are no endpoints', () => {
      for (const internalPolicy of ['Cluster', 'Local'] as const) {
        const rules = rulesOf(clusterIPRules, nowhere, { internalPolicy });
        expectOutcomes(rules, forAllSenders('REJECT'), `Rule 8: internalPolicy ${internalPolicy}`);
      }
    });

    it('drops packets when the policy is Local and all endpoints are on other nodes', () => {
      const rules = rulesOf(clusterIPRules, onlyElsewhere, { internalPolicy: 'Local' });
      expectOutcomes(rules, forAllSenders('DROP'), 'Rule 8: internalPolicy Local');
    });
  });

  const nodePort = { nodePort: 30_080 };
  const toNodePort = { to: '192.168.0.2:30080' };
  const externalIPs = { externalIPs: ['1.2.3.4', '5.6.7.8'] };

  describe('External traffic', () => {
    it('sends node port traffic to any endpoint, always masqueraded', () => {
      const rules = rulesOf(externalRules, everywhere, nodePort);
      expectOutcomes(
        rules,
        forAllSenders('to SVC, masqueraded'),
        citeRules('Rules 9 and 10', 'Rule 10', 'the node port'),
        toNodePort,
      );
    });

    it('handles each external address like the node port', () => {
      for (const [wishes, why] of [
        [{ ...nodePort, ...externalIPs }, 'there is a node port too'],
        [externalIPs, 'there is no node port'],
      ] as const) {
        const rules = rulesOf(externalRules, everywhere, wishes);
        for (const ip of externalIPs.externalIPs)
          expectOutcome(
            send(rules, { to: `${ip}:80` }),
            citeRules('Rules 9 and 10', 'Rule 10', `${ip}, ${why}`),
            ['to SVC, masqueraded'],
          );
      }
    });

    it('ignores the internal traffic policy', () => {
      const wishes = { ...nodePort, internalPolicy: 'Local' } as const;
      const rules = rulesOf(externalRules, onlyElsewhere, wishes);
      const why = 'Rule 10: internalPolicy Local';
      expectOutcomes(rules, forAllSenders('to SVC, masqueraded'), why, toNodePort);
    });

    it('rejects all packets when there are no endpoints', () => {
      const rules = rulesOf(externalRules, nowhere, { ...nodePort, ...externalIPs });
      expectOutcomes(rules, forAllSenders('REJECT'), 'Rule 11: the node port', toNodePort);
      expectOutcomes(rules, { outside: ['REJECT'] }, 'Rule 11: an external address', {
        to: '5.6.7.8:80',
      });
    });

    it('returns no iptables rules for a port with only a cluster IP', () => {
      const why = 'Rule 9: no node port and no external address';
      for (const usable of [everywhere, nowhere])
        expect(externalRules(port, usable, node), why).toEqual({ nat: [], filter: [] });
    });
  });

  describe('Preserving the client IP', () => {
    const local = { ...nodePort, ...externalIPs, externalPolicy: 'Local' } as const;
    const endsWith = (outside: string) => ({
      pod: ['to SVC'],
      node: ['to SVC, masqueraded'],
      outside: [outside],
    });

    it('sends an external packet to an endpoint on this node and keeps its source', () => {
      const rules = rulesOf(externalRules, everywhere, local);
      expectOutcomes(
        rules,
        endsWith('to SVL'),
        'Rule 12: one endpoint is on this node, and one is elsewhere',
        toNodePort,
      );
    });

    it('drops only external packets when all endpoints are on other nodes', () => {
      const rules = rulesOf(externalRules, onlyElsewhere, local);
      expectOutcomes(
        rules,
        endsWith('DROP'),
        'Rules 12 and 13: the endpoint is on another node',
        toNodePort,
      );
    });

    it('applies the Local policy to external addresses too', () => {
      for (const [usable, end, why] of [
        [everywhere, 'to SVL', 'one endpoint is on this node'],
        [leavingHere, 'to SVL', 'the endpoint on this node is terminating'],
        [onlyElsewhere, 'DROP', 'all endpoints are on other nodes'],
        [nowhere, 'REJECT', 'there are no endpoints (rule 11)'],
      ] as const) {
        const rules = rulesOf(externalRules, usable, local);
        expectOutcomes(rules, { outside: [end] }, `Rules 12 and 13: ${why}`, { to: '1.2.3.4:80' });
      }
    });
  });
}
